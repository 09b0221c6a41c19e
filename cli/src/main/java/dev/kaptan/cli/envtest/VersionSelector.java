package dev.kaptan.cli.envtest;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;

import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Interprets the version argument of controller-runtime's {@code setup-envtest}. */
public final class VersionSelector {

    private static final Pattern SELECTOR =
            Pattern.compile("(<=|<|~)?v?1\\.(\\d{1,4})(?:\\.(\\d+|[x*]))?!?");

    private VersionSelector() {}

    /**
     * Returns the release for a selector such as {@code 1.34.x}, {@code <1.36} or {@code latest}.
     * For a release that Kaptan does not serve, it is the nearest one: a Makefile ignores a failure
     * here, and would run its tests on whatever programs it finds.
     *
     * @param warnings is told if the release is not the one that was asked for
     * @throws UserException if the text is not a selector
     */
    public static KubernetesRelease select(String text, Consumer<String> warnings) {
        if (text.equals("latest") || text.equals("latest-on-disk")) {
            return KubernetesRelease.DEFAULT;
        }
        var selector = SELECTOR.matcher(text);
        if (!selector.matches()) {
            throw new UserException(
                    "the version must be like 1.34, 1.34.x, <1.36 or latest, not '" + text + "'");
        }
        var patch = selector.group(3);
        boolean below = "<".equals(selector.group(1)) && (patch == null || patch.matches("[0x*]"));
        int minor = Integer.parseInt(selector.group(2)) - (below ? 1 : 0);
        var release =
                KubernetesRelease.ALL.stream()
                        .filter(each -> each.minor() >= minor)
                        .findFirst()
                        .orElse(KubernetesRelease.ALL.getLast());
        if (release.minor() != minor) {
            warnings.accept(
                    "Kaptan does not serve Kubernetes 1.%d; using %s".formatted(minor, release));
        }
        return release;
    }
}
