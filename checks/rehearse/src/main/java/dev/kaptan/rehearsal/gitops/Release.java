package dev.kaptan.rehearsal.gitops;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a GitOps controller upgrades as a whole.
 *
 * @param removal what its removal from the repository amounts to; null if it stays in the cluster
 */
public record Release(
        Origin origin, Target target, Inputs inputs, Source source, @Nullable Version removal) {

    /**
     * Where it is declared.
     *
     * @param label such as {@code HelmRelease/shop/web}
     * @param scope the path that leads to it, which stands for one cluster
     * @param ancestors the labels of the releases that apply it
     * @param siblings what its parent applies beside it
     */
    public record Origin(
            String label, String scope, List<String> ancestors, List<Manifest> siblings) {}

    /**
     * Where it is installed.
     *
     * @param key is equal for the same release in another tree
     */
    public record Target(String key, String name, String namespace) {}

    /**
     * What it is made from.
     *
     * @param fingerprint changes with any input
     * @param files those of the tree, by name
     * @param assumed for each input that a rehearsal cannot use, the assumption and a hash
     * @param fixed settings by description, whose change is no plain upgrade
     */
    public record Inputs(
            String fingerprint,
            Set<String> files,
            Map<String, String> assumed,
            Map<String, String> fixed) {}

    /** Fetches and renders it. */
    @FunctionalInterface
    public interface Source {
        /**
         * @throws UserException if that fails, or is not supported
         */
        Version resolve(Tools tools, KubernetesRelease kubernetesVersion)
                throws IOException, InterruptedException;
    }
}
