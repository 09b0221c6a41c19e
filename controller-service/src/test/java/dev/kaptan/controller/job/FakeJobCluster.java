package dev.kaptan.controller.job;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A model of a Job whose Pods the test controls. Pods have the same names as in the corresponding
 * upstream runs.
 */
final class FakeJobCluster implements JobWriter {
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Map<Integer, Integer> attempts = new HashMap<>();
    private final Set<String> released = new HashSet<>();
    private final Set<String> succeeded = new HashSet<>();
    private JobBackoffRecord streak = JobBackoffRecord.NONE;
    private Job job;
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    final List<String> created = new ArrayList<>();
    final List<String> deleted = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    int writes;

    FakeJobCluster(Job job) {
        this.job = job;
    }

    Job job() {
        return job;
    }

    void edit(UnaryOperator<JobBuilder> change) {
        job = change.apply(new JobBuilder(job)).build();
    }

    List<Pod> pods() {
        return List.copyOf(pods.values());
    }

    boolean finished() {
        return JobConditions.terminalCondition(job) != null;
    }

    /** Syncs until nothing more is written, and returns the requeue delay. */
    @Nullable Duration settle() throws InterruptedException {
        created.clear();
        deleted.clear();
        for (int syncs = 0; syncs < 10; syncs++) {
            var result = sync();
            if (writes == 0 || finished()) {
                return result.requeueAfter();
            }
        }
        throw new AssertionError("never settles: " + job.getStatus());
    }

    /** Syncs once; the simulated informer cache then shows the writes. */
    private JobSync.Result sync() throws InterruptedException {
        writes = 0;
        var state = new JobSnapshot(job, pods(), released, true, now);
        var result = new JobSync(state, streak, this, KubernetesRelease.DEFAULT).sync();
        streak = result.backoff();
        return result;
    }

    /** Discards the controller's in-memory state. */
    void restartController() {
        streak = JobBackoffRecord.NONE;
    }

    void advanceTime(Duration time) {
        now = now.plus(time);
    }

    /** Terminates the Pods that were deleted. */
    void terminateDeleted() {
        for (var pod : pods()) {
            if (OwnerReferences.isTerminating(pod) && !PodStatusQueries.isFinished(pod)) {
                exit(pod.getMetadata().getName(), 143);
            }
        }
        pods.values()
                .removeIf(pod ->
                        OwnerReferences.isTerminating(pod) && !JobSnapshot.hasFinalizer(pod));
    }

    List<String> running() {
        return pods().stream()
                .filter(PodStatusQueries::isActive)
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** Returns how many Pods succeeded while the Job was still tracking them. */
    int succeededEver() {
        return succeeded.size();
    }

    void run(String pod) {
        pods.computeIfPresent(
                pod, (name, old) -> PodFixtures.ready(PodFixtures.phase(old, "Running"), now));
    }

    void exit(String pod, int code) {
        if (code == 0 && JobSnapshot.hasFinalizer(pods.get(pod))) {
            succeeded.add(pod);
        }
        pods.computeIfPresent(
                pod,
                (name, old) ->
                        new PodBuilder(old)
                                .withNewStatus()
                                .withPhase(code == 0 ? "Succeeded" : "Failed")
                                .addNewContainerStatus()
                                .withName("c")
                                .withNewState()
                                .withNewTerminated()
                                .withExitCode(code)
                                .withFinishedAt(ApiTimestamps.seconds(now))
                                .endTerminated()
                                .endState()
                                .endContainerStatus()
                                .endStatus()
                                .build());
    }

    void evict(String pod) {
        exit(pod, 137);
        pods.computeIfPresent(
                pod,
                (name, old) ->
                        new PodBuilder(old)
                                .editStatus()
                                .addNewCondition()
                                .withType("DisruptionTarget")
                                .withStatus("True")
                                .endCondition()
                                .endStatus()
                                .build());
    }

    void restart(String pod, int times) {
        pods.computeIfPresent(
                pod,
                (name, old) ->
                        new PodBuilder(old)
                                .withNewStatus()
                                .withPhase("Running")
                                .addNewContainerStatus()
                                .withName("c")
                                .withRestartCount(times)
                                .endContainerStatus()
                                .endStatus()
                                .build());
    }

    void delete(String pod) {
        pods.computeIfPresent(
                pod,
                (name, old) ->
                        new PodBuilder(old)
                                .editMetadata()
                                .withDeletionTimestamp(ApiTimestamps.seconds(now))
                                .endMetadata()
                                .build());
    }

    @Override
    public PodWriteResult create(Job owner, List<Pod> desired) {
        var built = desired.stream().map(this::asCreated).toList();
        built.forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
        built.forEach(pod -> created.add(pod.getMetadata().getName()));
        writes += built.size();
        return new PodWriteResult(built, null);
    }

    private Pod asCreated(Pod desired) {
        int index = PodCompletionIndex.of(desired);
        int attempt = attempts.merge(index, 1, Integer::sum);
        var name = index == PodCompletionIndex.NONE ? "p" + attempt : "i" + index + "-" + attempt;
        return new PodBuilder(desired)
                .editMetadata()
                .withName(name)
                .withUid(name)
                .withCreationTimestamp(ApiTimestamps.seconds(now))
                .endMetadata()
                .withNewStatus()
                .withPhase("Pending")
                .endStatus()
                .build();
    }

    @Override
    public PodWriteResult delete(Job owner, List<Pod> surplus) {
        surplus.forEach(pod -> {
            delete(pod.getMetadata().getName());
            deleted.add(pod.getMetadata().getName());
        });
        writes += surplus.size();
        return new PodWriteResult(surplus, null);
    }

    @Override
    public Set<String> removeFinalizers(List<Pod> held) {
        var uids = new HashSet<String>();
        for (var pod : held) {
            uids.add(pod.getMetadata().getUid());
            pods.computeIfPresent(
                    pod.getMetadata().getName(),
                    (name, old) ->
                            new PodBuilder(old)
                                    .editMetadata()
                                    .withFinalizers(List.of())
                                    .endMetadata()
                                    .build());
        }
        writes += held.size();
        return uids;
    }

    @Override
    public Job updateStatus(Job desired) {
        writes++;
        job = desired;
        return job;
    }

    @Override
    public void recordEvent(Job owner, boolean normal, String reason, String message) {
        events.add((normal ? "Normal " : "Warning ") + reason + ": " + message);
    }
}
