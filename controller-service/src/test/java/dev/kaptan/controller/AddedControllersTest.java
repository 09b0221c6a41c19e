package dev.kaptan.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.testing.Polling;

import example.WidgetAutoConfiguration;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The controller service with controllers that an auto-configuration adds. */
public class AddedControllersTest {

    private static final String MANIFESTS =
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: widget-controller}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
            subjects: [{kind: ServiceAccount, name: widget-controller, namespace: kube-system}]
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Widget, plural: widgets}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;

    private static final Semaphore BLOCKED = new Semaphore(0);
    private static final Semaphore STARTED = new Semaphore(0);
    private static final AtomicInteger THROWN = new AtomicInteger();
    private static final AtomicInteger HUNG = new AtomicInteger();
    private static final AtomicInteger CREATED = new AtomicInteger();

    @Group("example.com")
    @Version("v1")
    public static class Widget extends CustomResource<Void, Void> implements Namespaced {}

    /** Keeps a ConfigMap for each Widget, unless its name says otherwise. */
    public static class WidgetController implements ControllerPlugin {
        @Override
        public Duration timeout() {
            return Duration.ofSeconds(2);
        }

        @Override
        public ControlLoop create(ControllerContext context) {
            var widgets = context.lister(Widget.class);
            var namespaces = context.lister(Namespace.class);
            return context.controllerFor(
                            Widget.class,
                            key -> {
                                if (key.name().equals("throw")) {
                                    THROWN.incrementAndGet();
                                    throw new NoClassDefFoundError();
                                } else if (key.name().equals("block")) {
                                    HUNG.incrementAndGet();
                                    BLOCKED.acquireUninterruptibly();
                                }
                                Widget widget = widgets.get(key);
                                if (widget != null) {
                                    context.client()
                                            .resource(
                                                    configMap(
                                                            widget,
                                                            namespaces.get(null, "extra") != null))
                                            .serverSideApply();
                                    context.recordEvent(
                                            widget, EventType.NORMAL, "Synced", "applied");
                                }
                                return ReconcileResult.done();
                            })
                    .owns(ConfigMap.class)
                    .watches(
                            Namespace.class,
                            namespace -> {
                                STARTED.release();
                                return widgets.list().stream().map(ObjectKey::of).toList();
                            });
        }

        private static ConfigMap configMap(Widget widget, boolean extra) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName(widget.getMetadata().getName())
                    .withOwnerReferences(OwnerReferences.controllerReference(widget))
                    .endMetadata()
                    .addToData("extra", String.valueOf(extra))
                    .build();
        }
    }

    /** Fails to start once, and then blocks in its mapper and when it is closed. */
    public record Broken(String name) implements ControllerPlugin {
        @Override
        public ControlLoop create(ControllerContext context) {
            if (CREATED.incrementAndGet() == 1) {
                throw new StackOverflowError();
            }
            context.controllerFor(ConfigMap.class, key -> ReconcileResult.done())
                    .watches(
                            Namespace.class,
                            namespace -> {
                                BLOCKED.acquireUninterruptibly();
                                return List.of();
                            })
                    .start();
            return new ControlLoop() {
                @Override
                public void start() {}

                @Override
                public void close() {
                    BLOCKED.acquireUninterruptibly();
                }
            };
        }
    }

    /** Starts the service with a class path that has the user's auto-configuration. */
    private static ConfigurableApplicationContext start(Path jar, String url) throws IOException {
        Files.writeString(
                Files.createDirectories(jar.resolve("META-INF/spring"))
                        .resolve(AutoConfiguration.class.getName() + ".imports"),
                WidgetAutoConfiguration.class.getName());
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread()
                .setContextClassLoader(new URLClassLoader(new URL[] {jar.toUri().toURL()}, before));
        try {
            return ControllerApplication.start(
                    "--server.port=0",
                    "--kaptan.client.master=" + url,
                    "--kaptan.controller.disable=off");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static void createWidget(KubernetesClient client, String name) {
        var widget = new Widget();
        widget.getMetadata().setName(name);
        client.resources(Widget.class).inNamespace("default").resource(widget).create();
    }

    @Test
    void aControllerWaitsForItsCrdAndSurvivesBrokenCallsAndNeighbors(@TempDir Path jar)
            throws Exception {
        try (var server = new TestApiServer();
                var service = start(jar, server.url())) {
            var client = server.client;
            Polling.await("the controller runs without its CRD").until(STARTED::tryAcquire);
            assertThat(service.getBean(ControllerManager.class).isLeader()).isTrue();
            client.resourceList(MANIFESTS).create();
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("widgets.example.com")
                    .waitUntilCondition(
                            crd ->
                                    crd.getStatus() != null
                                            && !crd.getStatus().getConditions().isEmpty(),
                            1,
                            TimeUnit.MINUTES);
            List.of("throw", "block", "good").forEach(name -> createWidget(client, name));

            var owned = client.configMaps().inNamespace("default").withName("good");
            Polling.await("the ConfigMap")
                    .atMost(Duration.ofSeconds(45))
                    .until(() -> owned.get() != null);
            owned.delete();
            Polling.await("the recreated ConfigMap").until(() -> owned.get() != null);
            client.resource(
                            "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\":"
                                    + " {\"name\": \"extra\"}}")
                    .create();
            Polling.await("the mapped change")
                    .until(() -> owned.get().getData().get("extra").equals("true"));
            Polling.await("the Event")
                    .until(() ->
                            client.v1().events().inNamespace("default").list().getItems().stream()
                                    .map(Event::getReason)
                                    .anyMatch("Synced"::equals));
            Polling.await("a built-in controller")
                    .until(() ->
                            client.serviceAccounts().inNamespace("extra").withName("default").get()
                                    != null);
            Polling.await("the retry").until(() -> THROWN.get() > 1);
            assertThat(HUNG).as("concurrent calls for one key").hasValue(1);
            assertThat(CREATED).as("attempts of the enabled broken controller").hasValue(2);
        } finally {
            BLOCKED.release(1000);
        }
    }

    @Test
    void aBadNameStopsTheStart() throws IOException {
        var settings =
                new Binder(List.of())
                        .bindOrCreate("kaptan.controller", ControllerProperties.class)
                        .settings();
        assertRejected(
                settings.with(Plugins.of(new Broken("job-controller"))),
                "name of the built-in job-controller");
        assertRejected(settings.with(Plugins.of(new Broken("Two Words"))), "is not a DNS label");
        assertRejected(
                settings.without(Set.of("jop-controller")), "unknown controller 'jop-controller'");
    }

    private static void assertRejected(ControllerSettings settings, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new AllControllersFactory(
                                settings, new NodeHeartbeatTracker(Duration.ofMinutes(1))))
                .withMessageContaining(message);
    }
}
