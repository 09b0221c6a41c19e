package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.plugin.PluginWatcher;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.csi.driver.FakeCsiDriver;
import dev.kaptan.csi.driver.FakeCsiNodeService;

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

/** The agent's CSI components for one node, without Pods or an API server. */
public final class CsiNodeFixture implements AutoCloseable {
    final FakeStorageApi api = new FakeStorageApi();
    final CsiDriversStore drivers = new CsiDriversStore();
    final KubeletDirectory kubelet;
    final PluginSocketClient sockets = new PluginSocketClient();
    final Map<String, Secret> secrets = new ConcurrentHashMap<>();
    final Semaphore notifications = new Semaphore(0);
    final Path root;
    String boot = "boot-1";

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Deque<FakeCsiDriver> running = new ArrayDeque<>();

    /**
     * @param root the directory that Pods see as {@code /var/lib/kubelet}
     */
    public CsiNodeFixture(Path root) {
        this.root = root;
        this.kubelet = new KubeletDirectory(root);
        try {
            kubelet.create();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a mounter in the state of a newly started agent. */
    public CsiMounter volumes() {
        var configSource =
                new ConfigMapAndSecretSource() {
                    @Override
                    public ConfigMap configMap(String namespace, String name) {
                        return null;
                    }

                    @Override
                    public Secret secret(String namespace, String name) {
                        return secrets.get(namespace + "/" + name);
                    }
                };
        return new CsiMounter(
                kubelet,
                drivers,
                attachments(),
                api,
                configSource,
                (pod, audience, seconds) ->
                        new TokenSource.ServiceAccountToken(
                                "token of " + audience, Instant.EPOCH, Instant.EPOCH),
                new CsiMounter.NodeIdentity(FakeStorageApi.NODE, boot),
                uid -> true);
    }

    VolumeAttachmentTracker attachments() {
        return new VolumeAttachmentTracker(kubelet, api, InstantSource.system());
    }

    /** The plugin sync that the agent runs every few seconds. */
    interface PluginPoller {
        void poll();
    }

    PluginPoller watch() {
        var registration =
                new CsiRegistrationHandler(sockets, drivers, attachments(), api, () -> "uid-n1");
        var plugins =
                new PluginWatcher(
                        kubelet.registry(),
                        kubelet::toHostPath,
                        sockets,
                        List.of(registration),
                        threads,
                        notifications::release);
        return () -> {
            if (registration.syncNodeInfo()) {
                plugins.scan();
            }
        };
    }

    FakeCsiNodeService directories(String node) {
        return new FakeCsiNodeService(node, root, root.resolveSibling("data"), false);
    }

    /** Starts a driver and its registrar; the agent has not discovered it yet. */
    FakeCsiDriver start(String name, FakeCsiNodeService volumes) {
        var driver = new FakeCsiDriver(name, root, volumes).start();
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
