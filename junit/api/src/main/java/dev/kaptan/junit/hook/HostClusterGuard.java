package dev.kaptan.junit.hook;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the clients that have found the host's cluster from sending while Kaptan's tests run (ADR
 * 146). They are not routed, because an informer would carry the test's objects back to that
 * cluster.
 */
public final class HostClusterGuard {

    static final String REFUSAL =
            "kaptan-junit has not sent this request: the client configured itself for this host's"
                + " cluster before the test's cluster started, as a singleton of an earlier test"
                + " class does. Use the injected client, or create one during the test";

    /** Where fabric8 and the official client look if nothing names a cluster. */
    private static final String FALLBACKS = "kubernetes.default.svc localhost:8080";

    private static volatile boolean active;

    private HostClusterGuard() {}

    /** Starts or ends the refusals. */
    public static void setActive(boolean on) {
        active = on;
    }

    static boolean isActive() {
        return active;
    }

    /** Returns whether a kubeconfig, a variable or a property of this host names a URL's server. */
    static boolean isHostCluster(String url) {
        var authority = url.replaceFirst("^\\w+://", "").replaceFirst("/.*", "");
        var mention = Pattern.compile("(?<![\\w.-])" + Pattern.quote(authority) + "(?![\\w.-])");
        var service = System.getenv("KUBERNETES_SERVICE_HOST");
        return (service != null && authority.contains(service))
                || Stream.concat(
                                Stream.of(
                                        FALLBACKS,
                                        System.getProperty("kubernetes.master", ""),
                                        System.getenv().getOrDefault("KUBERNETES_MASTER", "")),
                                kubeconfigs().map(HostClusterGuard::read))
                        .anyMatch(text -> mention.matcher(text).find());
    }

    /** Returns the kubeconfigs that one of the libraries may read by itself. */
    public static Stream<File> kubeconfigs() {
        var named =
                Stream.of(System.getenv("KUBECONFIG"), System.getProperty("kubeconfig"))
                        .filter(Objects::nonNull)
                        .flatMap(list -> Stream.of(list.split(File.pathSeparator)));
        var inHomes =
                Stream.of(
                                System.getenv("HOME"),
                                System.getenv("USERPROFILE"),
                                System.getProperty("user.home"))
                        .filter(Objects::nonNull)
                        .map(home -> home + "/.kube/config");
        return Stream.concat(named, inHomes).map(File::new).filter(File::isFile);
    }

    private static String read(File kubeconfig) {
        try {
            return Files.readString(kubeconfig.toPath(), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return ""; // so no client has read it either
        }
    }
}
