package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.OwnerReference;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The ownership graph by uid, as the informers show it. Every change returns the uids that must be
 * checked again.
 *
 * <p>An owner that is referenced but not in the informers is <em>presumed</em>: only the server can
 * tell whether it exists.
 */
final class OwnerGraph {
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, OwnerGraphNode> items = new HashMap<>();
    private final Map<String, ObjectIdentity> presumed = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** Takes an object in as it is now. */
    Set<String> observe(OwnerGraphNode now) {
        lock.lock();
        try {
            var uid = now.id().uid();
            presumed.remove(uid);
            var before = items.put(uid, now);
            var work = new LinkedHashSet<String>();
            unlink(before, now, work);
            link(now, work);
            if (now.deletingDependents() && (before == null || !before.deletingDependents())) {
                work.addAll(dependentsOf(uid));
                work.add(uid);
            }
            if (now.orphaningDependents() && (before == null || !before.orphaningDependents())) {
                work.add(uid);
            }
            return work;
        } finally {
            lock.unlock();
        }
    }

    private void link(OwnerGraphNode now, Set<String> work) {
        for (var owner : now.owners()) {
            dependents
                    .computeIfAbsent(owner.getUid(), uid -> new LinkedHashSet<>())
                    .add(now.id().uid());
            if (!items.containsKey(owner.getUid()) && !presumed.containsKey(owner.getUid())) {
                presumed.put(owner.getUid(), idOf(owner, now.id().namespace()));
                work.add(owner.getUid());
            }
        }
    }

    /** Owners that wait in the foreground hear of every dependent that no longer blocks them. */
    private void unlink(@Nullable OwnerGraphNode before, @Nullable OwnerGraphNode now, Set<String> work) {
        if (before == null) {
            return;
        }
        for (var owner : before.owners()) {
            var uid = owner.getUid();
            if (now == null || now.owners().stream().noneMatch(same -> same.getUid().equals(uid))) {
                var members = dependents.get(uid);
                if (members != null && members.remove(before.id().uid()) && members.isEmpty()) {
                    dependents.remove(uid);
                }
            }
            var item = items.get(uid);
            if (item != null
                    && item.deletingDependents()
                    && before.blocks(uid)
                    && (now == null || !now.blocks(uid))) {
                work.add(uid);
            }
        }
    }

    static ObjectIdentity idOf(OwnerReference owner, @Nullable String namespace) {
        return new ObjectIdentity(
                owner.getApiVersion(), owner.getKind(), namespace, owner.getName(), owner.getUid());
    }

    /** Takes an object out that is gone; its dependents have to be looked at. */
    Set<String> forget(String uid) {
        lock.lock();
        try {
            var work = new LinkedHashSet<>(dependentsOf(uid));
            presumed.remove(uid);
            unlink(items.remove(uid), null, work);
            return work;
        } finally {
            lock.unlock();
        }
    }

    private Set<String> dependentsOf(String uid) {
        return dependents.getOrDefault(uid, Set.of());
    }

    /** The object of a uid, known or presumed; null if nothing refers to it. */
    @Nullable ObjectIdentity identify(String uid) {
        lock.lock();
        try {
            var item = items.get(uid);
            return item == null ? presumed.get(uid) : item.id();
        } finally {
            lock.unlock();
        }
    }

    /** The object as the mirrors show it, or null. */
    @Nullable OwnerGraphNode find(String uid) {
        lock.lock();
        try {
            return items.get(uid);
        } finally {
            lock.unlock();
        }
    }

    /** The dependents of the object. */
    List<OwnerGraphNode> dependents(String uid) {
        lock.lock();
        try {
            var found = new ArrayList<OwnerGraphNode>();
            for (var dependent : dependentsOf(uid)) {
                var item = items.get(dependent);
                if (item != null) {
                    found.add(item);
                }
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return items.size();
        } finally {
            lock.unlock();
        }
    }
}
