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
 * The ownership graph by UID, as seen by the informers. Methods that modify it return the UIDs to
 * requeue.
 *
 * <p>An owner that is referenced but not in the informer caches is <em>virtual</em>: only the API
 * server knows whether it exists. No event reports its deletion, so it must be polled.
 */
final class OwnerGraph {
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, OwnerGraphNode> items = new HashMap<>();
    private final Map<String, ObjectIdentity> virtual = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** Adds or updates an object, and returns the UIDs to requeue. */
    Set<String> observe(OwnerGraphNode now) {
        lock.lock();
        try {
            var uid = now.id().uid();
            virtual.remove(uid);
            var before = items.put(uid, now);
            var work = new LinkedHashSet<String>();
            unlink(before, now, work);
            link(now, work);
            if (before == null) {
                dependents(uid).stream()
                        .filter(this::hasInvalidReference)
                        .forEach(each -> work.add(each.id().uid()));
            }
            if ((before == null || !before.owners().equals(now.owners()))
                    && hasInvalidReference(now)) {
                work.add(uid);
            }
            if (now.isDeletingDependents() && (before == null || !before.isDeletingDependents())) {
                work.addAll(dependentsOf(uid));
                work.add(uid);
            }
            if (now.isOrphaningDependents()
                    && (before == null || !before.isOrphaningDependents())) {
                work.add(uid);
            }
            return work;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a reference has the UID of an object that it does not otherwise describe. */
    private boolean hasInvalidReference(OwnerGraphNode dependent) {
        return dependent.owners().stream()
                .anyMatch(reference -> {
                    var owner = identify(reference.getUid());
                    return owner != null
                            && !owner.isNamedBy(idOf(reference, dependent.id().namespace()));
                });
    }

    private void link(OwnerGraphNode now, Set<String> work) {
        for (var owner : now.owners()) {
            dependents
                    .computeIfAbsent(owner.getUid(), uid -> new LinkedHashSet<>())
                    .add(now.id().uid());
            if (addVirtual(idOf(owner, now.id().namespace()))) {
                work.add(owner.getUid());
            }
        }
    }

    /** Adds a referenced owner unless the graph has its UID, and returns whether it was added. */
    boolean addVirtual(ObjectIdentity owner) {
        lock.lock();
        try {
            var uid = owner.uid();
            return dependents.containsKey(uid)
                    && !items.containsKey(uid)
                    && virtual.putIfAbsent(uid, owner) == null;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes the object's outdated owner edges. Adds to {@code work} each owner whose foreground
     * deletion is no longer blocked by it.
     */
    private void unlink(
            @Nullable OwnerGraphNode before, @Nullable OwnerGraphNode now, Set<String> work) {
        if (before == null) {
            return;
        }
        for (var owner : before.owners()) {
            var uid = owner.getUid();
            if (now == null || now.owners().stream().noneMatch(same -> same.getUid().equals(uid))) {
                var members = dependents.get(uid);
                if (members != null && members.remove(before.id().uid()) && members.isEmpty()) {
                    dependents.remove(uid);
                    virtual.remove(uid);
                }
            }
            var graphNode = items.get(uid);
            if (graphNode != null
                    && graphNode.isDeletingDependents()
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

    /** Removes a deleted object, and returns the UIDs to process, including its dependents. */
    Set<String> remove(String uid) {
        lock.lock();
        try {
            var work = new LinkedHashSet<>(dependentsOf(uid));
            virtual.remove(uid);
            unlink(items.remove(uid), null, work);
            return work;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes a virtual owner that was not found, and returns its dependents. An informer may have
     * seen the UID under another name in the meantime; that object stays.
     */
    Set<String> removeVirtual(String uid) {
        lock.lock();
        try {
            virtual.remove(uid);
            return new LinkedHashSet<>(dependentsOf(uid));
        } finally {
            lock.unlock();
        }
    }

    private Set<String> dependentsOf(String uid) {
        return dependents.getOrDefault(uid, Set.of());
    }

    /** Returns the identity of a known or virtual object; null if nothing references the UID. */
    @Nullable ObjectIdentity identify(String uid) {
        lock.lock();
        try {
            var graphNode = items.get(uid);
            return graphNode == null ? virtual.get(uid) : graphNode.id();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the object as seen by the informers, or null. */
    @Nullable OwnerGraphNode find(String uid) {
        lock.lock();
        try {
            return items.get(uid);
        } finally {
            lock.unlock();
        }
    }

    List<OwnerGraphNode> dependents(String uid) {
        lock.lock();
        try {
            var found = new ArrayList<OwnerGraphNode>();
            for (var dependent : dependentsOf(uid)) {
                var graphNode = items.get(dependent);
                if (graphNode != null) {
                    found.add(graphNode);
                }
            }
            return found;
        } finally {
            lock.unlock();
        }
    }
}
