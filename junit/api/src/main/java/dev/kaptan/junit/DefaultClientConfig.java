package dev.kaptan.junit;

import dev.kaptan.junit.hook.HostClusterGuard;
import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.Registration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Points clients that configure themselves at the test cluster, and away from the developer's real
 * one. It sets fabric8's system properties, and the default client and kubeconfig of the official
 * library.
 */
final class DefaultClientConfig {

    private static final String MASTER = "kubernetes.master";
    private static final String NAMESPACE = "kubernetes.namespace";

    private static final Map<String, String> FIXED =
            Map.of(
                    "kubernetes.auth.tryKubeConfig", "false",
                    "kubernetes.auth.tryServiceAccount", "false",
                    "kubernetes.tryNamespacePath", "false",
                    "no.proxy", "127.0.0.1");

    /** The actions that undo the redirection; empty while there is none. */
    private static final Deque<Runnable> UNDO = new ArrayDeque<>();

    private static final List<String> RUNNING_TESTS = new ArrayList<>();

    /** The thread that attached each running cluster. */
    private static final List<Thread> ATTACHED = new ArrayList<>();

    /** The threads that are preparing a test class whose cluster is not attached yet. */
    private static final Set<Thread> PREPARING = new HashSet<>();

    /** The test classes that have a cluster only during a method, or a run of an exploration. */
    private static final Set<Class<?>> BETWEEN_CLUSTERS = new HashSet<>();

    /** The clusters of {@link Kaptan#start}, which receive clients while none is attached. */
    private static final Set<Kaptan> PLAIN = new HashSet<>();

    private static final Map<Kaptan, Registration> PLAIN_ROUTES = new HashMap<>();

    private static boolean redirected;

    private DefaultClientConfig() {}

    /** Returns whether clients have ever been redirected in this JVM. */
    static synchronized boolean hasRedirected() {
        return redirected;
    }

    /**
     * Redirects clients before their cluster exists, for those in static fields. Until a cluster is
     * attached, their writes fail.
     */
    static synchronized void prepare() {
        PREPARING.add(Thread.currentThread());
        redirect();
    }

    private static void ensureRedirected() {
        if (UNDO.isEmpty()) {
            redirect();
        }
    }

    /** Points clients at the current default URL. Only the first values are restored later. */
    private static void redirect() {
        ClientPatch.requireGuarded();
        var url = IsolatedRuntime.provider().defaultUrl();
        var undo = new ArrayList<Runnable>();
        undo.add(OfficialClientRedirect.to(url));
        undo.add(set(MASTER, url));
        if (isOnClassPath(ClientFactory.OFFICIAL)) {
            undo.add(ClientFactory.Official.setDefault(url));
        }
        if (UNDO.isEmpty()) {
            FIXED.forEach((key, value) -> undo.add(set(key, value)));
            undo.add(set(NAMESPACE, "default"));
            HostClusterGuard.setActive(true);
            undo.add(() -> HostClusterGuard.setActive(false));
            UNDO.addAll(undo);
            redirected = true;
        }
    }

    /** Sets a system property, and returns the action that restores it. */
    private static Runnable set(String key, String value) {
        var before = System.setProperty(key, value);
        return before == null
                ? () -> System.clearProperty(key)
                : () -> System.setProperty(key, before);
    }

    static boolean isOnClassPath(String type) {
        return DefaultClientConfig.class
                        .getClassLoader()
                        .getResource(type.replace('.', '/') + ".class")
                != null;
    }

    /** Sends redirected clients to a cluster until the rule is closed, and then restores them. */
    static synchronized ClusterRule attach(Kaptan cluster) {
        ensureRedirected();
        var route = cluster.backend.receiveDefaultClients();
        var thread = Thread.currentThread();
        PREPARING.remove(thread);
        ATTACHED.add(thread);
        PLAIN_ROUTES.values().forEach(Registration::close);
        PLAIN_ROUTES.clear();
        return () -> detach(route, thread);
    }

    /** Like {@link #attach}, but the cluster yields to those of test classes. */
    static synchronized ClusterRule attachPlain(Kaptan cluster) {
        ensureRedirected();
        PLAIN.add(cluster);
        settle();
        return () -> detachPlain(cluster);
    }

    private static synchronized void detachPlain(Kaptan cluster) {
        PLAIN.remove(cluster);
        var route = PLAIN_ROUTES.remove(cluster);
        if (route != null) {
            route.close();
        }
        settle();
    }

    private static synchronized void detach(Registration route, Thread thread) {
        route.close();
        ATTACHED.remove(thread);
        PREPARING.remove(thread);
        settle();
    }

    /** Keeps clients away from the real cluster between the clusters of a class's methods. */
    static synchronized void hold(Class<?> testClass) {
        ensureRedirected();
        BETWEEN_CLUSTERS.add(testClass);
    }

    /** Ends {@link #hold}, and this thread's {@link #prepare}. */
    static synchronized void release(Class<?> testClass) {
        BETWEEN_CLUSTERS.remove(testClass);
        PREPARING.remove(Thread.currentThread());
        settle();
    }

    /** Without an attached cluster, routes to the plain ones, or restores the clients. */
    private static void settle() {
        if (!ATTACHED.isEmpty() || UNDO.isEmpty()) {
            return;
        }
        for (var cluster : PLAIN) {
            PLAIN_ROUTES.computeIfAbsent(cluster, each -> each.backend.receiveDefaultClients());
        }
        if (PREPARING.isEmpty() && BETWEEN_CLUSTERS.isEmpty() && PLAIN.isEmpty()) {
            while (!UNDO.isEmpty()) {
                UNDO.pop().run();
            }
        } else {
            redirect(); // the URL has expired with the last cluster
        }
    }

    /** Makes a test's namespace the default one for as long as no other test is running. */
    static synchronized ClusterRule enterTest(String namespace) {
        RUNNING_TESTS.add(namespace);
        updateNamespace();
        return () -> leaveTest(namespace);
    }

    private static synchronized void leaveTest(String namespace) {
        RUNNING_TESTS.remove(namespace);
        updateNamespace();
    }

    private static void updateNamespace() {
        System.setProperty(NAMESPACE, RUNNING_TESTS.size() == 1 ? RUNNING_TESTS.get(0) : "default");
    }

    /**
     * Runs an action in which fabric8 clients configure themselves for the given URL. That is
     * impossible while clusters run in parallel; the requests of such clients then fail.
     */
    static <T> T withUrl(String url, Callable<T> action) throws Exception {
        synchronized (DefaultClientConfig.class) {
            if (PREPARING.isEmpty() && Set.copyOf(ATTACHED).size() == 1) {
                var undo = List.of(set(MASTER, url), set(NAMESPACE, "default"));
                try {
                    return action.call();
                } finally {
                    undo.forEach(Runnable::run);
                }
            }
        }
        return action.call();
    }
}
