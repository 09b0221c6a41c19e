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

/** The Pods whose manifests lie in a directory of the node. */
public final class StaticPodSource {

    private final ManifestDirectory folder;
    private final Predicate<String> runs;

    /** The newest version of each, by namespace and name; its uid. */
    private final Map<String, String> versions = new HashMap<>();

    private volatile Map<String, Pod> byUid = Map.of();

    /**
     * @param runs whether something of a Pod is left on the node, by its uid
     */
    public StaticPodSource(Path directory, String node, Predicate<String> runs) {
        this.folder = new ManifestDirectory(directory, node);
        this.runs = runs;
    }

    public Collection<Pod> all() {
        return byUid.values();
    }

    public @Nullable Pod pod(String uid) {
        return byUid.get(uid);
    }

    /**
     * The static Pod that an object of the API shows, or null. Anybody who may create a Pod can
     * write the annotation, so it counts only together with the name.
     */
    public @Nullable Pod of(HasMetadata object) {
        var uid = mirrored(object);
        var own = uid == null ? null : byUid.get(uid);
        return own != null && sameName(own, object) ? own : null;
    }

    static boolean sameName(HasMetadata one, HasMetadata other) {
        return one.getMetadata().getName().equals(other.getMetadata().getName())
                && one.getMetadata().getNamespace().equals(other.getMetadata().getNamespace());
    }

    /** What an object says that it mirrors: the uid of a static Pod; null if it says nothing. */
    public static @Nullable String mirrored(HasMetadata object) {
        var annotations = object.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(PodAccessors.CONFIG_MIRROR);
    }

    /**
     * Reads the directory. A changed manifest is another Pod, which comes when nothing of the old
     * one is left. Returns the uids of Pods that came or went.
     */
    Set<String> look() {
        var before = byUid;
        var now = new HashMap<String, Pod>();
        for (var pod : folder.read()) {
            var uid = pod.getMetadata().getUid();
            var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
            var last = versions.getOrDefault(name, uid);
            if (last.equals(uid) || (!before.containsKey(last) && !runs.test(last))) {
                versions.put(name, uid);
                now.put(uid, pod);
            }
        }
        byUid = Map.copyOf(now);
        versions.values()
                .removeIf(uid ->
                        !now.containsKey(uid) && !before.containsKey(uid) && !runs.test(uid));
        var changed = new HashSet<String>();
        before.keySet().stream().filter(uid -> !now.containsKey(uid)).forEach(changed::add);
        now.keySet().stream().filter(uid -> !before.containsKey(uid)).forEach(changed::add);
        return changed;
    }
}
