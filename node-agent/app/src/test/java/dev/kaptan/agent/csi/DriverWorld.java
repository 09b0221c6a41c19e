package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginSockets;
import dev.kaptan.agent.plugin.PluginWatch;
import dev.kaptan.agent.reference.References;
import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.csi.driver.DirectoryDriver;
import dev.kaptan.csi.driver.DirectoryVolumes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** The agent's side of a node with CSI drivers, without Pods and without an API server. */
public final class DriverWorld implements AutoCloseable {
    final FakeStorage api = new FakeStorage();
    final Drivers drivers = new Drivers();
    final KubeletDirectory kubelet;
    final PluginSockets sockets = new PluginSockets();
    final Map<String, Secret> secrets = new ConcurrentHashMap<>();
    final Semaphore news = new Semaphore(0);
    final Path root;
    String boot = "boot-1";

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Deque<DirectoryDriver> running = new ArrayDeque<>();

    /**
     * @param root what Pods see as {@code /var/lib/kubelet}
     */
    public DriverWorld(Path root) {
        this.root = root;
        this.kubelet = new KubeletDirectory(root);
        try {
            kubelet.make();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As a freshly started agent has them. */
    public CsiVolumes volumes() {
        var references =
                new References() {
                    @Override
                    public ConfigMap configMap(String namespace, String name) {
                        return null;
                    }

                    @Override
                    public Secret secret(String namespace, String name) {
                        return secrets.get(namespace + "/" + name);
                    }
                };
        return new CsiVolumes(
                kubelet,
                drivers,
                attachments(),
                api,
                references,
                (pod, audience, seconds) ->
                        new TokenSource.Token("token of " + audience, Instant.EPOCH, Instant.EPOCH),
                new CsiVolumes.NodeIdentity(FakeStorage.NODE, boot),
                uid -> true);
    }

    Attachments attachments() {
        return new Attachments(kubelet, api, InstantSource.system());
    }

    /** What the agent does every few seconds. */
    interface Watch {
        void look();
    }

    Watch watch() {
        var registration =
                new DriverRegistration(sockets, drivers, attachments(), api, () -> "uid-n1");
        var plugins =
                new PluginWatch(
                        kubelet.registry(),
                        kubelet::onHost,
                        sockets,
                        List.of(registration),
                        threads,
                        news::release);
        return () -> {
            if (registration.look()) {
                plugins.look();
            }
        };
    }

    DirectoryVolumes directories(String node) {
        return new DirectoryVolumes(node, root, root.resolveSibling("data"), false);
    }

    /** A driver with its registrar, which nobody has looked at yet. */
    DirectoryDriver start(String name, DirectoryVolumes volumes) {
        var driver = new DirectoryDriver(name, root, volumes).start();
        running.push(driver);
        return driver;
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        while (!running.isEmpty()) {
            running.pop().close();
        }
        sockets.close();
    }
}
