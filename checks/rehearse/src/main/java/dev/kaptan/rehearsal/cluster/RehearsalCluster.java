package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.manifest.AssumedKind;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.judge.Workload;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cluster in memory that calls no webhook. With simulated Pods, its clock skips all waits. For
 * one thread.
 */
public final class RehearsalCluster implements AutoCloseable {

    private static final AdmissionConfig WITHOUT_WEBHOOKS =
            new AdmissionConfig(
                    Set.of(),
                    Set.of("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook"),
                    AdmissionConfig.BUILT_IN.podSecurity());

    private final String namespace;
    private final PodBehavior pods = new PodBehavior();
    private final RehearsalAdmission admission = new RehearsalAdmission();
    private final SecretValues secrets;
    private final TestCluster cluster;
    private final ApiAccess api;
    private final Assumptions assumptions;
    private final Settler settler;
    private final @Nullable PodObserver observer;
    private final Map<ObjectRef, ObjectNode> objects = new HashMap<>();
    private final List<Transition.Change> changes = new ArrayList<>();
    private final Set<String> webhooks = new TreeSet<>();
    private final List<String> refused = new ArrayList<>();
    private long position;

    /**
     * Starts the cluster.
     *
     * @param namespace that of objects without one
     * @param secrets receives every object
     * @throws UserException if the snapshot is unusable, or an object of the setup is refused
     */
    public RehearsalCluster(
            KubernetesRelease release,
            int port,
            ClusterSetup setup,
            String namespace,
            SecretValues secrets) {
        this.namespace = namespace;
        this.secrets = secrets;
        var builder =
                KaptanCluster.builder()
                        .admission(admission)
                        .disable("default-storageclass-controller", "ingress");
        var snapshot = setup.snapshot();
        if (snapshot != null) {
            builder.from(snapshot);
        }
        Function<Clock, InMemoryServerSettings> settings =
                clock ->
                        InMemoryServerSettings.of(clock, port, true)
                                .with(release)
                                .with(WITHOUT_WEBHOOKS);
        var real = setup.pods();
        cluster =
                real == null
                        ? new TestCluster(
                                settings,
                                builder.nodes(setup.describesNodes() ? 0 : setup.nodes()),
                                pods,
                                Clock.systemUTC())
                        : new TestCluster(
                                settings,
                                builder.plugins(
                                        new PodTuning(),
                                        new Confinement(real.volumes(), real.hostAccess())),
                                real.node());
        api = new ApiAccess(cluster);
        assumptions = new Assumptions(api, setup.provided(), real == null);
        settler = new Settler(cluster, assumptions);
        observer = real == null ? null : new PodObserver(real, api, secrets);
        try {
            prepare(setup);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void prepare(ClusterSetup setup) {
        cluster.store().startRecording();
        cluster.store().objects().forEach(each -> record(ObjectRef.of(each), each));
        cluster.enableComponents();
        for (var crd : state().ofKind(ObjectRef.CRD)) {
            api.patch(crd, "", Json.object()); // lets admission remove its conversion webhook
        }
        cluster.awaitComponents();
        if (observer != null) {
            observer.prepare(namespace);
        }
        setup.exported().forEach(each -> assumptions.describe(each.kind()));
        if (setup.describesNodes()) {
            assumptions.describe("Node");
        }
        setup.exported().forEach(each -> secrets.add(each.object()));
        var importer = new ObjectImporter(api, assumptions, namespace);
        refused.addAll(importer.create(setup.exported()));
        add(setup.objects());
        assumptions.addNamespace(namespace, null);
        assumptions.addDefaultClass(state());
    }

    /**
     * Creates objects as an administrator would.
     *
     * @throws UserException if one is refused
     */
    public void add(List<Manifest> manifests) {
        manifests.forEach(each -> secrets.add(each.object()));
        var errors = new ObjectImporter(api, assumptions, namespace).create(manifests);
        if (!errors.isEmpty()) {
            throw new UserException(errors.getFirst());
        }
    }

    /** Creates objects that the user's cluster must have, and lists those that are refused. */
    public void restore(List<Manifest> manifests) {
        manifests.forEach(each -> secrets.add(each.object()));
        assumeKinds(manifests);
        refused.addAll(new ObjectImporter(api, assumptions, namespace).create(manifests));
    }

    /**
     * Supplies the kinds that manifests use and do not define, and returns whether there was one.
     */
    public boolean assumeKinds(List<Manifest> manifests) {
        boolean added = false;
        for (var each : manifests) {
            var ref = ObjectRef.of(each.object());
            if (ref.isCustom()
                    && api.resource(each.object()) == null
                    && manifests.stream()
                            .noneMatch(other -> ClusterState.defines(other.object(), ref))) {
                added |=
                        assume(
                                new AssumedKind(
                                        ref.group(),
                                        Json.text(each.object(), "apiVersion")
                                                .replaceFirst(".*/", ""),
                                        ref.kind()),
                                api.place(each.object(), namespace));
            }
        }
        return added;
    }

    /** Supplies a kind, unless it is served or really missing, and returns whether it has. */
    public boolean assume(AssumedKind kind, ObjectRef neededBy) {
        return assumptions.addKind(kind, neededBy, state());
    }

    /** Returns the object that a manifest has created, or null. */
    public @Nullable ObjectNode live(Manifest manifest) {
        readTimeline();
        return objects.get(api.place(manifest.object(), namespace));
    }

    /** Starts the deletion of an object, as a GitOps controller does. */
    public void delete(ObjectNode object) {
        pods.delayReadiness(true);
        api.delete(object);
    }

    /** Returns what observes a run of Helm or kubectl, given the manifests if they are known. */
    public ToolRequests newToolRequests(String release, @Nullable List<Manifest> manifests) {
        if (observer != null) {
            observer.retry();
        }
        return new ToolRequests(api, assumptions, pods, release, manifests);
    }

    /** Returns the handler for a program, which is an administrator. */
    public RequestHandler handler(String client, RequestInterceptor interceptor) {
        return cluster.handler(
                new Caller(
                        client, Caller.Role.CLIENT, InMemoryApiServer.ADMINISTRATOR, interceptor));
    }

    /**
     * Identifies manifests by the objects that they create, none of which is supplied from now on.
     */
    public Map<ObjectRef, Manifest> index(List<Manifest> manifests) {
        var index = new LinkedHashMap<ObjectRef, Manifest>();
        for (var each : manifests) {
            var ref = api.place(each.object(), namespace);
            index.put(ref, each);
            assumptions.know(ref);
            secrets.add(each.object());
        }
        return index;
    }

    /** Sets whether the version is known to run, so that whatever its Pods refer to must exist. */
    public void setRunning(boolean knownToRun) {
        assumptions.setRunning(knownToRun);
    }

    public boolean isRunning() {
        return assumptions.isRunning();
    }

    public Timeline timeline() {
        return cluster.timeline();
    }

    private void record(ObjectRef ref, @Nullable ObjectNode object) {
        changes.add(new Transition.Change(ref, object));
        if (object == null) {
            objects.remove(ref);
            return;
        }
        objects.put(ref, object);
        assumptions.observe(object);
        if (observer != null && ref.is("Pod")) {
            observer.count(object);
        }
        secrets.add(object);
        if (ref.is("MutatingWebhookConfiguration") || ref.is("ValidatingWebhookConfiguration")) {
            webhooks.add(ref.toString());
        }
    }

    private void readTimeline() {
        var entries = timeline().since(position);
        position += entries.size();
        for (var entry : entries) {
            if (entry instanceof TimelineEntry.Write write) {
                var object = write.object();
                record(ObjectRef.of(object), write.isDeletion() ? null : object);
            }
        }
    }

    /** Returns the writes since the previous call. */
    public List<Transition.Change> takeChanges() {
        readTimeline();
        var taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    /** Returns the current objects, without Events. */
    public ClusterState state() {
        readTimeline();
        return new ClusterState(objects.values(), Map.of());
    }

    /** Returns the current objects with their Warning Events. */
    public ClusterState stateWithEvents() {
        readTimeline();
        var warnings = new HashMap<String, String>();
        api.list("/api/v1/events").stream()
                .filter(event ->
                        Json.text(event, "type").equals("Warning")
                                && !Json.text(event, "reason").equals("BackOff"))
                .sorted(
                        Comparator.comparingLong(event ->
                                Long.parseLong(Json.text(event, "metadata", "resourceVersion"))))
                .forEach(event ->
                        warnings.put(
                                Json.text(event, "involvedObject", "uid"),
                                Json.text(event, "message")
                                        .replace("(combined from similar events): ", "")));
        return new ClusterState(objects.values(), warnings);
    }

    /** Returns the current objects, with why real Pods fail. */
    public ClusterState diagnose() throws InterruptedException {
        return observer == null ? stateWithEvents() : observer.withFailures(stateWithEvents());
    }

    /**
     * Returns the current objects with all that real Pods show.
     *
     * @param earlier tells which Services should accept connections; null if nothing does
     */
    public ClusterState observe(@Nullable ClusterState earlier) throws InterruptedException {
        return observer == null
                ? stateWithEvents()
                : observer.observe(
                        this::stateWithEvents, earlier == null ? null : earlier.observation());
    }

    /** Returns the files of the claims that have any. */
    public Map<String, Map<String, String>> files() {
        var files = new HashMap<>(observer == null ? Map.of() : ClaimFiles.of(state()));
        files.values().removeIf(Map::isEmpty);
        return files;
    }

    /** Returns a line for each workload whose real Pods may not run. */
    public List<String> leftOut() {
        return observer == null ? List.of() : observer.leftOut();
    }

    public int startedContainers() {
        return observer == null ? 0 : observer.startedContainers();
    }

    /** Returns whether the components have work to do, and skips a short wait of theirs. */
    public boolean isBusy() {
        readTimeline();
        return settler.isBusy();
    }

    /**
     * Lets Pods become ready, supplies what they lack, and returns once nothing changes any more.
     *
     * @throws UserException if the cluster does not come to rest
     */
    public void settle() throws InterruptedException {
        pods.delayReadiness(false);
        if (observer == null) {
            settler.settleSimulated(this::state);
        } else {
            settler.settleReal(this::stateWithEvents, observer);
        }
    }

    /**
     * Deletes every Pod that a controller replaces, and returns whether there was one. Real ones
     * that fail already would only be awaited again.
     */
    public boolean deletePods() {
        var state = state();
        var replaced =
                state.workloads().stream()
                        .filter(each -> each.isReplicated() && (observer == null || each.isDone()))
                        .flatMap(each -> state.podsOf(each).stream())
                        .filter(ClusterState::isActive)
                        .toList();
        replaced.forEach(api::delete);
        return !replaced.isEmpty();
    }

    /** Creates a Job from each CronJob, and returns whether there was one. */
    public boolean startTrials() {
        boolean started = false;
        for (var cronJob : state().ofKind("CronJob")) {
            var ref = ObjectRef.of(cronJob);
            var job =
                    ApiAccess.newObject(
                            new ObjectRef("batch", "Job", ref.namespace(), ref.name() + "-trial"));
            Json.ensureObject(job, "metadata", "annotations").put(Workload.TRIAL_OF, ref.name());
            job.set(
                    "spec",
                    Json.ensureObject(cronJob.deepCopy(), "spec", "jobTemplate", "spec")
                            .without("ttlSecondsAfterFinished"));
            try {
                started |=
                        !Json.at(cronJob, "spec", "suspend").asBoolean(false)
                                && !api.create(job).isEmpty();
            } catch (ApiException rejection) {
                refused.add("a Job of %s: %s".formatted(ref, rejection.getMessage()));
            }
        }
        return started;
    }

    /** Deletes the Jobs of {@link #startTrials}. */
    public void endTrials() {
        state().workloads().stream()
                .filter(each -> each.ref().is("CronJob"))
                .forEach(each -> api.delete(each.object()));
    }

    /** Deletes the Leases of leader elections, for which a new operator would have to wait. */
    public void deleteLeases() {
        api.list("/apis/coordination.k8s.io/v1/leases").stream()
                .filter(each -> !Json.text(each, "metadata", "namespace").equals("kube-node-lease"))
                .forEach(each ->
                        api.delete(
                                each.put("apiVersion", "coordination.k8s.io/v1")
                                        .put("kind", "Lease")));
    }

    /**
     * Compares an object with what its manifest alone gives, by replacing it in a dry run.
     *
     * @param alsoCreate whether to create it too, under another name and in a dry run
     * @return null if it does not exist, or the API server rejects the manifest
     * @throws UserException if neither is known
     */
    public Transition.@Nullable Comparison compare(
            ObjectRef ref, Manifest manifest, boolean alsoCreate) {
        var purpose = "compare " + ref + " with its manifest";
        var object = ApiAccess.placed(manifest.object(), ref);
        var twin = object.deepCopy();
        Json.ensureObject(twin, "metadata").put("name", "new-install");
        var created =
                alsoCreate ? ApiAccess.unlessRejected(purpose, () -> api.tryCreate(twin)) : null;
        return ApiAccess.unlessRejected(
                purpose,
                () -> {
                    var live = api.get(object);
                    Json.ensureObject(object, "metadata")
                            .set("resourceVersion", Json.at(live, "metadata", "resourceVersion"));
                    return new Transition.Comparison(live, api.tryReplace(object), created);
                });
    }

    /** Returns each assumption so far, with the first object that has needed it. */
    public Map<String, ObjectRef> assumptions() {
        return assumptions.made();
    }

    /**
     * Returns the webhooks and extension API servers that exist or have existed. None was called.
     */
    public List<String> skippedWebhooks() {
        return Stream.concat(webhooks.stream(), admission.skipped().stream()).toList();
    }

    /** Returns a line for each object that the rehearsal itself could not create. */
    public List<String> refusedObjects() {
        return List.copyOf(refused);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
