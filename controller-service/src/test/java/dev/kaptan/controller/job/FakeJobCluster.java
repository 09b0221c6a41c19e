package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.controller.pods.PodState;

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

/** A Job whose Pods do as they are told. Pods have upstream's names of the same runs. */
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
        return JobConditions.last(job) != null;
    }

    /** Looks until nothing is written any more; returns when to look again. */
    @Nullable Duration settle() throws InterruptedException {
        created.clear();
        deleted.clear();
        for (int looks = 0; looks < 10; looks++) {
            var result = look();
            if (writes == 0 || finished()) {
                return result.lookAgain();
            }
        }
        throw new AssertionError("never settles: " + job.getStatus());
    }

    /** One look, after which the mirror shows what it wrote. */
    private JobSync.Result look() throws InterruptedException {
        writes = 0;
        var state = new JobSnapshot(job, pods(), released, true, now);
        var result = new JobSync(state, streak, this).look();
        streak = result.streak();
        return result;
    }

    /** Forgets what only the memory of a controller holds. */
    void restartController() {
        streak = JobBackoffRecord.NONE;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    /** What was deleted has ended. */
    void endDeleted() {
        for (var pod : pods()) {
            if (OwnerReferences.terminating(pod) && !PodState.finished(pod)) {
                exit(pod.getMetadata().getName(), 143);
            }
        }
        pods.values().removeIf(pod -> OwnerReferences.terminating(pod) && !JobSnapshot.hasFinalizer(pod));
    }

    List<String> running() {
        return pods().stream()
                .filter(PodState::active)
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** How many Pods ended well while the Job still counted them. */
    int succeededEver() {
        return succeeded.size();
    }

    void run(String pod) {
        pods.computeIfPresent(pod, (name, old) -> PodFixtures.ready(PodFixtures.phase(old, "Running"), now));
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
    public PodWriteResult create(Job owner, List<Pod> wanted) {
        var made = wanted.stream().map(this::made).toList();
        made.forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
        made.forEach(pod -> created.add(pod.getMetadata().getName()));
        writes += made.size();
        return new PodWriteResult(made, null);
    }

    private Pod made(Pod wanted) {
        int index = PodCompletionIndex.of(wanted);
        int attempt = attempts.merge(index, 1, Integer::sum);
        var name = index == PodCompletionIndex.NONE ? "p" + attempt : "i" + index + "-" + attempt;
        return new PodBuilder(wanted)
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
    public Set<String> release(List<Pod> held) {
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
    public Job updateStatus(Job wanted) {
        writes++;
        job = wanted;
        return job;
    }

    @Override
    public void announce(Job owner, boolean normal, String reason, String message) {
        events.add((normal ? "Normal " : "Warning ") + reason + ": " + message);
    }
}
