package dev.kaptan.rehearsal.gitops;

import dev.kaptan.rehearsal.judge.ObjectRef;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds whose controllers deploy further objects. */
public enum GitOpsKinds {
    KUSTOMIZATION("kustomize.toolkit.fluxcd.io", "Kustomization"),
    APPLICATION("argoproj.io", "Application"),
    HELM_RELEASE("helm.toolkit.fluxcd.io", "HelmRelease"),
    /** These generate releases, or install them by other rules. */
    UNSUPPORTED(
            "argoproj.io|fluxcd.controlplane.io|helm.cattle.io|fleet.cattle.io",
            "ApplicationSet|ResourceSet|HelmChart|GitRepo"),
    /** What the others read. */
    SOURCE("source.toolkit.fluxcd.io", ".*");

    private final Pattern pattern;

    GitOpsKinds(String groups, String kinds) {
        pattern = Pattern.compile("(%s)/(%s)".formatted(groups, kinds));
    }

    /** Returns null for any other kind. */
    static @Nullable GitOpsKinds of(ObjectRef ref) {
        return Stream.of(values())
                .filter(each -> each.pattern.matcher(ref.group() + "/" + ref.kind()).matches())
                .findFirst()
                .orElse(null);
    }

    /** Returns whether an object makes a controller deploy others. */
    public static boolean deploys(ObjectRef ref) {
        return of(ref) != null && of(ref) != SOURCE;
    }
}
