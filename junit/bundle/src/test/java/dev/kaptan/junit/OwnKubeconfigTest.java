package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import com.sun.net.httpserver.HttpServer;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.Config;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs tests in a JVM whose environment leads to the developer's cluster, here a stub. Each request
 * names its origin as a namespace.
 */
class OwnKubeconfigTest {

    private static void official(ApiClient client, String origin) throws ApiException {
        new CoreV1Api(client).deleteCollectionNamespacedSecret(origin).executeWithHttpInfo();
    }

    private static void both(String origin) throws IOException, ApiException {
        official(Config.defaultClient(), origin);
        fabric8(origin);
    }

    private static void fabric8(String origin) {
        try (var client = new KubernetesClientBuilder().build()) {
            fabric8(client, origin);
        }
    }

    private static void fabric8(KubernetesClient client, String origin) {
        client.raw("/api/v1/namespaces/" + origin + "/secrets", "DELETE", "{}");
    }

    private static String kubeconfig() {
        return System.getenv("KUBECONFIG").split(File.pathSeparator, -1)[0];
    }

    private static void assertRejected(String origin) {
        assertThatThrownBy(() -> official(Config.defaultClient(), origin))
                .hasMessageContaining("kaptan-junit cannot route");
        assertThatThrownBy(() -> fabric8(origin)).hasMessageContaining("kaptan-junit cannot route");
    }

    @KaptanTest
    static class Annotated {

        static final ApiClient STATIC;

        static {
            try {
                STATIC = ClientBuilder.standard().build();
            } catch (IOException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        @Test
        void reachesItsCluster(ClusterConnection connection) throws Exception {
            assertThat(new CoreV1Api(STATIC).readNamespace(connection.namespace()).execute())
                    .isNotNull();
            try (var other = Executors.newSingleThreadExecutor()) {
                other.submit(
                                () -> {
                                    both("thread");
                                    return null;
                                })
                        .get();
            }
            assertThatIllegalStateException()
                    .isThrownBy(ClientBuilder::cluster)
                    .withMessageContaining("hides the cluster of this Pod");
        }

        @Test
        void reachesAServerThatItNames() throws Exception {
            official(Config.fromConfig(kubeconfig()), "named");
        }
    }

    static class Explored {

        @TestFactory
        Stream<DynamicTest> beforeTheFirstRun() {
            assertRejected("exploration");
            return Exploration.of(connection -> () -> {}).checks().limit(0);
        }
    }

    static class Started {

        @Test
        void reachesItsCluster() throws Exception {
            try (var cluster = Kaptan.start()) {
                both("started");
                Singletons.assertRefused();
            }
        }
    }

    static class WithoutKaptan {

        @Test
        void reachesTheDevelopersCluster() throws Exception {
            both("without-kaptan");
            Singletons.send("singleton");
        }
    }

    /** Initialized by the class without Kaptan. */
    static class Singletons {
        static final KubernetesClient FABRIC8 = new KubernetesClientBuilder().build();
        static final io.fabric8.kubernetes.client.Config CONFIG =
                io.fabric8.kubernetes.client.Config.autoConfigure(null);
        static final ApiClient OFFICIAL;
        static final ApiClient NAMED;

        static {
            try {
                OFFICIAL = Config.defaultClient();
                NAMED = Config.fromConfig(kubeconfig());
            } catch (IOException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        static void send(String origin) throws ApiException {
            official(OFFICIAL, origin);
            fabric8(FABRIC8, origin);
        }

        static void assertRefused() {
            try (var late = new KubernetesClientBuilder().withConfig(CONFIG).build()) {
                Stream.<ThrowingCallable>of(
                                () -> official(OFFICIAL, "refused"),
                                () -> fabric8(FABRIC8, "refused"),
                                () -> fabric8(late, "refused"),
                                () -> FABRIC8.secrets().inNamespace("refused").delete(),
                                () ->
                                        FABRIC8.secrets()
                                                .inNamespace("refused")
                                                .watch(new NoWatcher()))
                        .forEach(request ->
                                assertThatThrownBy(request)
                                        .hasStackTraceContaining("has not sent this request"));
            }
        }
    }

    private static final class NoWatcher implements Watcher<Secret> {
        @Override
        public void eventReceived(Action action, Secret secret) {}

        @Override
        public void onClose(WatcherException cause) {}
    }

    @KaptanTest
    static class UsingSingletons {
        @Test
        void reachesOnlyTheServerThatWasNamed() throws Exception {
            Singletons.assertRefused();
            official(Singletons.NAMED, "named-earlier");
        }
    }

    static class WithoutKaptanAgain {
        @Test
        void keepsItsClients() throws Exception {
            Singletons.send("again");
        }
    }

    @KaptanTest
    static class UsingAnEarlyClient {
        static KubernetesClient early;

        @Test
        void neverRuns() {
            fabric8(early, "early");
        }

        public static void main(String[] args) {
            early = new KubernetesClientBuilder().build();
            var listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            request()
                                    .selectors(
                                            DiscoverySelectors.selectClass(
                                                    UsingAnEarlyClient.class))
                                    .build(),
                            listener);
            listener.getSummary().printFailuresTo(new PrintWriter(System.out, true), 1);
            System.exit(0);
        }
    }

    public static void main(String[] args) {
        var classes =
                Stream.of(
                        Annotated.class,
                        WithoutKaptan.class,
                        UsingSingletons.class,
                        WithoutKaptanAgain.class,
                        Explored.class,
                        Started.class);
        var tests = request().selectors(classes.map(DiscoverySelectors::selectClass).toList());
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(tests.build(), listener);
        listener.getSummary().printFailuresTo(new PrintWriter(System.out, true), 10);
        assertRejected("after-the-run");
        Singletons.assertRefused();
        System.out.println(listener.getSummary().getTestsSucceededCount() + " tests passed");
        System.exit((int) listener.getSummary().getTotalFailureCount());
    }

    /** Runs a main class, and returns the origins of the requests that reached the stub. */
    private static List<String> origins(Class<?> main, String expectedOutput, Path home)
            throws Exception {
        var origins = new CopyOnWriteArrayList<String>();
        var stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.createContext(
                "/",
                exchange -> {
                    origins.add(exchange.getRequestURI().getPath().split("/", -1)[4]);
                    exchange.getResponseHeaders().set("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
        stub.start();
        try {
            assertThat(runWithClusterAt(main, stub.getAddress().getPort(), home))
                    .contains(expectedOutput);
        } finally {
            stub.stop(0);
        }
        return origins;
    }

    @Test
    void aClientFromBeforeTheLaunchFailsTheClass(@TempDir Path home) throws Exception {
        assertThat(origins(UsingAnEarlyClient.class, "before JUnit's launcher starts", home))
                .isEmpty();
    }

    @Test
    void onlyTestsThatAskForItReachTheDevelopersCluster(@TempDir Path home) throws Exception {
        assertThat(origins(OwnKubeconfigTest.class, "6 tests passed", home))
                .containsExactly(
                        "named",
                        "without-kaptan",
                        "without-kaptan",
                        "singleton",
                        "singleton",
                        "named-earlier",
                        "again",
                        "again");
    }

    private static String runWithClusterAt(Class<?> main, int port, Path home) throws Exception {
        var kubeconfig = Files.createDirectory(home.resolve(".kube")).resolve("config");
        Files.writeString(
                kubeconfig,
                """
                current-context: own
                contexts: [{name: own, context: {cluster: own, user: own}}]
                clusters: [{name: own, cluster: {server: "http://127.0.0.1:%d"}}]
                users: [{name: own, user: {token: only-a-test}}]
                """
                        .formatted(port));
        var output = home.resolve("output");
        var command =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-classpath",
                                System.getProperty("java.class.path"),
                                main.getName())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        command.environment().put("HOME", home.toString());
        command.environment()
                .put("KUBECONFIG", kubeconfig + File.pathSeparator + home.resolve("second"));
        var process = command.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
