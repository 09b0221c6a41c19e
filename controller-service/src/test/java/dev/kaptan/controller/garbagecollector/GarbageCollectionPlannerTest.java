package dev.kaptan.controller.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

class GarbageCollectionPlannerTest {
    private static ObjectIdentity id(String uid) {
        return new ObjectIdentity("v1", "Thing", "space", "name-" + uid, uid);
    }

    private static OwnerReference ref(String uid, boolean blocks) {
        return new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Thing")
                .withName("name-" + uid)
                .withUid(uid)
                .withBlockOwnerDeletion(blocks)
                .build();
    }

    private static OwnerGraphNode item(String uid, OwnerReference... owners) {
        return new OwnerGraphNode(id(uid), "1", List.of(owners), Set.of(), false);
    }

    private static OwnerGraphNode deleting(String uid, String finalizer) {
        return new OwnerGraphNode(id(uid), "1", List.of(), Set.of(finalizer), true);
    }

    @Test
    void anObjectWithoutOwnersIsKept() {
        assertThat(GarbageCollectionPlanner.plan(item("a"), List.of(), Map.of()))
                .isEqualTo(new GarbageCollectionStep.Keep());
    }

    @Test
    void anObjectWhoseOwnersAreAllGoneIsDeleted() {
        assertThat(
                        GarbageCollectionPlanner.plan(
                                item("a", ref("x", true)),
                                List.of(),
                                Map.of("x", OwnerState.ABSENT)))
                .isEqualTo(
                        new GarbageCollectionStep.Delete(
                                GarbageCollectionStep.PropagationPolicy.BACKGROUND, List.of()));
    }

    @Test
    void aRemainingOwnerKeepsItAndDanglingReferencesAreRemoved() {
        assertThat(
                        GarbageCollectionPlanner.plan(
                                item("a", ref("x", true), ref("y", true)),
                                List.of(),
                                Map.of("x", OwnerState.ABSENT, "y", OwnerState.SOLID)))
                .isEqualTo(new GarbageCollectionStep.SetOwners(List.of(ref("y", true))));
    }

    @Test
    void aForegroundDeletionPropagatesDownTheTree() {
        var child = item("c", ref("a", true));
        assertThat(
                        GarbageCollectionPlanner.plan(
                                item("a", ref("x", true)),
                                List.of(child),
                                Map.of("x", OwnerState.WAITING)))
                .isEqualTo(
                        new GarbageCollectionStep.Delete(
                                GarbageCollectionStep.PropagationPolicy.FOREGROUND, List.of()));
    }

    @Test
    void aWaitingOwnerIsDeletedWhenNothingBlocksIt() {
        var waiting = deleting("a", OwnerGraphNode.FOREGROUND_FINALIZER);
        assertThat(
                        GarbageCollectionPlanner.plan(
                                waiting, List.of(item("c", ref("a", true))), Map.of()))
                .isEqualTo(new GarbageCollectionStep.AwaitDependents(List.of("c")));
        assertThat(
                        GarbageCollectionPlanner.plan(
                                waiting, List.of(item("c", ref("a", false))), Map.of()))
                .isEqualTo(
                        new GarbageCollectionStep.RemoveFinalizer(
                                OwnerGraphNode.FOREGROUND_FINALIZER));
    }

    @Test
    void aCycleOfForegroundDeletionsIsBroken() {
        var child =
                new OwnerGraphNode(
                        id("c"),
                        "1",
                        List.of(ref("a", true)),
                        Set.of(OwnerGraphNode.FOREGROUND_FINALIZER),
                        true);
        assertThat(
                        GarbageCollectionPlanner.plan(
                                item("a", ref("c", true)),
                                List.of(child),
                                Map.of("c", OwnerState.WAITING)))
                .isEqualTo(
                        new GarbageCollectionStep.Delete(
                                GarbageCollectionStep.PropagationPolicy.FOREGROUND,
                                List.of(ref("c", false))));
    }

    /**
     * With random ownership forests, deletions of every policy and events in random order, exactly
     * the objects that a walk over the owners predicts must remain.
     */
    @Test
    void exactlyTheObjectsWithLiveOwnersRemain() {
        for (int round = 0; round < 300; round++) {
            long seed = System.nanoTime() + round;
            new RandomScenario(new SplittableRandom(seed), "seed " + seed).run();
        }
    }

    /** A fake server, the owner graph built from it, and a collector that works on both. */
    private static final class RandomScenario {
        private final SplittableRandom random;
        private final String seed;
        private final Map<String, OwnerGraphNode> server = new HashMap<>();
        private final OwnerGraph graph = new OwnerGraph();
        private final LinkedHashSet<String> queue = new LinkedHashSet<>();
        private final Set<String> expectedGone = new HashSet<>();

        RandomScenario(SplittableRandom random, String seed) {
            this.random = random;
            this.seed = seed;
        }

        void run() {
            int count = random.nextInt(2, 25);
            for (int i = 0; i < count; i++) {
                addObject(i);
            }
            var shuffled = new ArrayList<>(server.values());
            for (int i = shuffled.size(); i > 1; i--) {
                java.util.Collections.swap(shuffled, i - 1, random.nextInt(i));
            }
            shuffled.forEach(graphNode -> queue.addAll(graph.observe(graphNode)));
            for (int i = 0; i < 3; i++) {
                deleteRandom();
                work(random.nextInt(10));
            }
            work(10_000);
            assertThat(queue).as(seed).isEmpty();
            assertThat(server.keySet()).as(seed).doesNotContainAnyElementsOf(expectedGone);
            for (var graphNode : server.values()) {
                assertThat(graphNode.deleting()).as("%s: %s is stuck", seed, graphNode).isFalse();
                var owners =
                        graphNode.owners().stream()
                                .map(OwnerReference::getUid)
                                .collect(Collectors.toSet());
                assertThat(server.keySet())
                        .as("%s: owners of %s", seed, graphNode.id().uid())
                        .containsAll(owners);
            }
        }

        /** Owners are earlier objects; some never existed. */
        private void addObject(int i) {
            var owners = new ArrayList<OwnerReference>();
            int desired = random.nextInt(3);
            for (int o = 0; o < desired && i > 0; o++) {
                var uid = random.nextInt(12) == 0 ? "never-" + i : "u" + random.nextInt(i);
                if (owners.stream().noneMatch(each -> each.getUid().equals(uid))) {
                    owners.add(ref(uid, random.nextBoolean()));
                }
            }
            server.put("u" + i, item("u" + i, owners.toArray(OwnerReference[]::new)));
        }

        private void deleteRandom() {
            var candidates = new ArrayList<>(server.keySet());
            if (candidates.isEmpty()) {
                return;
            }
            var uid = candidates.get(random.nextInt(candidates.size()));
            if (!server.get(uid).deleting()) {
                expectedGone.add(uid);
                delete(uid, GarbageCollectionStep.PropagationPolicy.values()[random.nextInt(3)]);
            }
        }

        private void work(int most) {
            for (int i = 0; i < most && !queue.isEmpty(); i++) {
                var uid = queue.removeFirst();
                var known = graph.identify(uid);
                if (known == null) {
                    continue;
                }
                var live = server.get(uid);
                if (live == null) {
                    queue.addAll(graph.remove(uid));
                } else {
                    execute(
                            live,
                            GarbageCollectionPlanner.plan(
                                    live, graph.dependents(uid), owners(live)));
                }
            }
        }

        private Map<String, OwnerState> owners(OwnerGraphNode live) {
            var states = new HashMap<String, OwnerState>();
            for (var owner : live.owners()) {
                var graphNode = server.get(owner.getUid());
                states.put(
                        owner.getUid(),
                        graphNode == null
                                ? OwnerState.ABSENT
                                : graphNode.isDeletingDependents()
                                        ? OwnerState.WAITING
                                        : OwnerState.SOLID);
            }
            return states;
        }

        private void execute(OwnerGraphNode live, GarbageCollectionStep step) {
            var uid = live.id().uid();
            switch (step) {
                case GarbageCollectionStep.Keep keep -> {}
                case GarbageCollectionStep.AwaitDependents(List<String> uids) -> queue.addAll(uids);
                case GarbageCollectionStep.SetOwners(var owners) ->
                        put(with(live, owners, live.finalizers()));
                case GarbageCollectionStep.Delete(
                                GarbageCollectionStep.PropagationPolicy policy,
                                var unblocked) -> {
                    if (!unblocked.isEmpty()) {
                        put(with(live, unblocked, live.finalizers()));
                    }
                    delete(uid, policy);
                }
                case GarbageCollectionStep.RemoveFinalizer(String finalizer) ->
                        removeFinalizer(live, finalizer);
                case GarbageCollectionStep.OrphanDependents(List<OwnerGraphNode> dependents) -> {
                    for (var dependent : dependents) {
                        var current = server.get(dependent.id().uid());
                        if (current != null) {
                            put(with(current, without(current, uid), current.finalizers()));
                        }
                    }
                    removeFinalizer(live, OwnerGraphNode.ORPHAN_FINALIZER);
                }
            }
        }

        private static List<OwnerReference> without(OwnerGraphNode graphNode, String uid) {
            return graphNode.owners().stream().filter(each -> !each.getUid().equals(uid)).toList();
        }

        private static OwnerGraphNode with(
                OwnerGraphNode graphNode, List<OwnerReference> owners, Set<String> finalizers) {
            return new OwnerGraphNode(
                    graphNode.id(), "1", owners, finalizers, graphNode.deleting());
        }

        private void put(OwnerGraphNode graphNode) {
            server.put(graphNode.id().uid(), graphNode);
            queue.addAll(graph.observe(graphNode));
        }

        /**
         * Mimics the server: a policy becomes a finalizer, and an object without finalizers is
         * removed.
         */
        private void delete(String uid, GarbageCollectionStep.PropagationPolicy policy) {
            var graphNode = server.get(uid);
            var finalizers =
                    switch (policy) {
                        case BACKGROUND -> Set.<String>of();
                        case FOREGROUND -> Set.of(OwnerGraphNode.FOREGROUND_FINALIZER);
                        case ORPHAN -> Set.of(OwnerGraphNode.ORPHAN_FINALIZER);
                    };
            if (finalizers.isEmpty()) {
                remove(uid);
            } else {
                put(new OwnerGraphNode(graphNode.id(), "1", graphNode.owners(), finalizers, true));
            }
        }

        private void removeFinalizer(OwnerGraphNode graphNode, String finalizer) {
            assertThat(graphNode.finalizers()).as(seed).contains(finalizer);
            remove(graphNode.id().uid());
        }

        private void remove(String uid) {
            server.remove(uid);
            queue.addAll(graph.remove(uid));
        }
    }
}
