package dev.kaptan.agent.staticpod;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The static Pods whose manifests are in a directory on the node. */
public final class StaticPodSource {

    private final StaticPodManifestReader manifests;
    private final Predicate<String> hasRuntimeState;

    /** The UID of the newest version of each Pod, by namespace and name. */
    private final Map<String, String> versions = new HashMap<>();

    private volatile Map<String, Pod> byUid = Map.of();

    /**
     * @param hasRuntimeState whether the Pod with a given UID still has a sandbox or container
     */
    public StaticPodSource(Path directory, String node, Predicate<String> hasRuntimeState) {
        this.manifests = new StaticPodManifestReader(directory, node);
        this.hasRuntimeState = hasRuntimeState;
    }

    public Collection<Pod> all() {
        return byUid.values();
    }

    public @Nullable Pod pod(String uid) {
        return byUid.get(uid);
    }

    /**
     * Returns the static Pod for a mirror Pod, or null for any other object. Users can forge the
     * mirror annotation, so the name must also match.
     */
    public @Nullable Pod of(HasMetadata object) {
        var uid = mirroredUid(object);
        var own = uid == null ? null : byUid.get(uid);
        return own != null && sameName(own, object) ? own : null;
    }

    static boolean sameName(HasMetadata one, HasMetadata other) {
        return one.getMetadata().getName().equals(other.getMetadata().getName())
                && one.getMetadata().getNamespace().equals(other.getMetadata().getNamespace());
    }

    /** Returns the static Pod UID from the object's mirror annotation, or null if it has none. */
    public static @Nullable String mirroredUid(HasMetadata object) {
        var annotations = object.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(PodAccessors.CONFIG_MIRROR);
    }

    /**
     * Rereads the manifests and returns the UIDs of added and removed Pods. A changed manifest
     * produces a new Pod, which is added only after the old one is fully removed.
     */
    Set<String> reload() {
        var before = byUid;
        var now = new HashMap<String, Pod>();
        for (var pod : manifests.read()) {
            var uid = pod.getMetadata().getUid();
            var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
            var last = versions.getOrDefault(name, uid);
            if (last.equals(uid) || (!before.containsKey(last) && !hasRuntimeState.test(last))) {
                versions.put(name, uid);
                now.put(uid, pod);
            }
        }
        byUid = Map.copyOf(now);
        versions.values()
                .removeIf(uid ->
                        !now.containsKey(uid)
                                && !before.containsKey(uid)
                                && !hasRuntimeState.test(uid));
        var changed = new HashSet<String>();
        before.keySet().stream().filter(uid -> !now.containsKey(uid)).forEach(changed::add);
        now.keySet().stream().filter(uid -> !before.containsKey(uid)).forEach(changed::add);
        return changed;
    }
}
