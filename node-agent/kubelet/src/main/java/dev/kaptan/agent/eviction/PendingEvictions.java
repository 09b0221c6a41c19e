package dev.kaptan.agent.eviction;

import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.worker.NodeEvictionState;
import dev.kaptan.agent.worker.PodEventSink;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The Pods that are marked for eviction. Their Pod workers terminate them. */
public final class PendingEvictions {
    private static final Logger LOG = LoggerFactory.getLogger(PendingEvictions.class);

    private final Consumer<String> wake;
    private final PodEventSink events;
    private final Map<String, PodEviction> byUid = new ConcurrentHashMap<>();

    /**
     * @param wake triggers a sync of the Pod with the given UID, so that its worker evicts it
     */
    public PendingEvictions(Consumer<String> wake, PodEventSink events) {
        this.wake = wake;
        this.events = events;
    }

    /** Marks a Pod for eviction, unless it is already marked. */
    public void add(Pod pod, PodEviction eviction) {
        var uid = PodAccessors.uid(pod);
        if (byUid.putIfAbsent(uid, eviction) == null) {
            LOG.warn("evicting pod {}: {}", PodAccessors.format(pod), eviction.message().strip());
            events.warning(pod, null, eviction.reason(), eviction.message());
            wake.accept(uid);
        }
    }

    /** Returns the Pod's pending eviction, or null if there is none. */
    public @Nullable PodEviction of(String uid) {
        return byUid.get(uid);
    }

    /** Drops the entry of a terminated Pod. */
    public void forget(String uid) {
        byUid.remove(uid);
    }

    /**
     * Returns these evictions as the Pod workers see them.
     *
     * @param pressure returns why node pressure prevents admitting a Pod, or null
     */
    public NodeEvictionState state(Function<Pod, @Nullable String> pressure) {
        return new NodeEvictionState() {
            @Override
            public @Nullable PodEviction eviction(String uid) {
                return of(uid);
            }

            @Override
            public @Nullable String rejectionMessage(Pod pod) {
                return pressure.apply(pod);
            }

            @Override
            public void forget(String uid) {
                PendingEvictions.this.forget(uid);
            }
        };
    }
}
