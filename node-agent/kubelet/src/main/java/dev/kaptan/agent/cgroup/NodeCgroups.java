package dev.kaptan.agent.cgroup;

import dev.kaptan.agent.container.CgroupResourceCalculator;
import dev.kaptan.helpers.resource.QosClass;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.cgroup.CgroupLimits;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.cgroup.CgroupTree;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps the cgroups that a node's Pods share: {@code kubepods} and the QoS classes. Thread-safe.
 */
public final class NodeCgroups {
    private final NodeCgroupSettings settings;
    private final Supplier<CgroupDriver> engine;
    private final Function<CgroupDriver, @Nullable CgroupTree> trees;
    private final Consumer<String> warnings;

    /** Orders the writes, so that the last one has the newest value. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Map<CgroupName, CgroupLimits> written = new HashMap<>();
    private volatile @Nullable CgroupDriver driver;
    private volatile @Nullable CgroupTree tree;
    private volatile String lastWarning = "";

    /**
     * @param engine asks the engine for its driver
     * @param trees returns the host's cgroups for a driver, or null if they are out of reach
     * @param warnings receives each new reason why Pods get no cgroup
     */
    public NodeCgroups(
            NodeCgroupSettings settings,
            Supplier<CgroupDriver> engine,
            Function<CgroupDriver, @Nullable CgroupTree> trees,
            Consumer<String> warnings) {
        this.settings = settings;
        this.engine = engine;
        this.trees = trees;
        this.warnings = warnings;
    }

    NodeCgroupSettings settings() {
        return settings;
    }

    /** Returns whether the last {@link #sync} succeeded. */
    boolean isReady() {
        return tree != null;
    }

    /** Returns the result of the last {@link #sync}, after waiting for the first. */
    @Nullable CgroupTree tree() {
        var known = tree;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            return driver == null ? sync() : tree;
        } finally {
            lock.unlock();
        }
    }

    /** Asks the engine for its driver again, and returns null if the cgroups cannot be set up. */
    @Nullable CgroupTree sync() {
        lock.lock();
        try {
            var current = engine.get();
            // The files may have been removed. systemd keeps the limits of an inactive slice.
            if (current != driver || current == CgroupDriver.CGROUPFS) {
                written.clear();
            }
            tree = current == CgroupDriver.NONE ? null : setUp(trees.apply(current));
            driver = current;
            return tree;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable CgroupTree setUp(@Nullable CgroupTree found) {
        try {
            if (found == null) {
                throw new IOException(
                        "the engine is rootless or does not share its cgroups with the agent, or"
                                + " its cgroup driver is unknown");
            }
            limit(found, settings.layout().allPods(), settings.allPods().get());
            limit(found, settings.layout().of(QosClass.BEST_EFFORT), weight(0));
            return found;
        } catch (IOException e) {
            warn(e);
            return null;
        }
    }

    /** Sets the CPU weight of the Burstable class from its Pods' requests in millicores. */
    void weighBurstable(LongSupplier requested) {
        lock.lock();
        try {
            var known = tree;
            if (known != null) {
                limit(
                        known,
                        settings.layout().of(QosClass.BURSTABLE),
                        weight(requested.getAsLong()));
            }
        } catch (IOException e) {
            warn(e);
        } finally {
            lock.unlock();
        }
    }

    private static CgroupLimits weight(long cpuMillis) {
        return new CgroupLimits(CgroupResourceCalculator.shares(cpuMillis), 0, 0, 0);
    }

    private void limit(CgroupTree target, CgroupName name, CgroupLimits limits) throws IOException {
        if (!limits.equals(written.get(name))) {
            target.create(name);
            target.limit(name, limits);
            written.put(name, limits);
        }
    }

    void warn(IOException failure) {
        var reason =
                failure instanceof FileSystemException
                        ? failure.toString()
                        : String.valueOf(failure.getMessage());
        if (!reason.equals(lastWarning)) {
            lastWarning = reason;
            warnings.accept(
                    "Pods get no cgroup of their own, so only the limits of each container are"
                            + " enforced, and no memory is reserved for the node: "
                            + reason);
        }
    }
}
