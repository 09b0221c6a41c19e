package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * All objects with which a project installs its operator, such as the output of {@code kustomize
 * build config/default} or {@code helm template}.
 */
public final class OperatorRelease {
    private static final String ROLES = "(Cluster)?Role(Binding)?|ServiceAccount";
    private static final String WEBHOOKS = "(Mutating|Validating)WebhookConfiguration";
    private static final int HTTPS_PORT = 443;

    private final List<Manifest> objects;
    private final OperatorDeployment operator;
    private final List<Manifest> crds;
    private final OperatorManifests.Sources given;

    /**
     * @param given the objects of the other options
     * @throws UserException if there is no Deployment
     */
    public OperatorRelease(List<Manifest> objects, OperatorManifests.Sources given) {
        this.given = given;
        this.objects = List.copyOf(objects);
        operator = OperatorDeployment.among(objects, "--install");
        crds = joined(given.crds(), ofKind(OperatorManifests.CRD));
    }

    private Stream<Manifest> ofKind(String pattern) {
        return objects.stream().filter(each -> each.kind().matches(pattern));
    }

    private static List<Manifest> joined(List<Manifest> first, Stream<Manifest> more) {
        return Stream.concat(first.stream(), more).toList();
    }

    /** Returns the objects of all options. Those of the others take precedence. */
    public OperatorManifests.Sources sources() {
        var own = operator.manifest();
        return new OperatorManifests.Sources(
                crds,
                joined(
                        given.setup(),
                        objects.stream()
                                .filter(each ->
                                        isSetup(each) && canBeCreated(each) && !isSample(each))),
                given.samples().stream().filter(each -> !isForeignSample(each)).toList(),
                given.then(),
                joined(given.rbac(), hasRoles() ? ofKind(ROLES) : Stream.empty()),
                joined(
                        given.webhooks(),
                        ofKind(WEBHOOKS)
                                .map(this::withOwnWebhooks)
                                .filter(each -> !each.object().path("webhooks").isEmpty())),
                joined(
                        given.deployment(),
                        Stream.concat(
                                Stream.of(own).filter(any -> given.deployment().isEmpty()),
                                objects.stream().filter(this::isBesideOperator))),
                given.namespace());
    }

    /** A release may include the samples, in its own namespace. */
    private boolean isSample(Manifest object) {
        return given.samples().stream()
                .anyMatch(each ->
                        each.kind().equals(object.kind()) && each.name().equals(object.name()));
    }

    /** A folder of samples may also show the resources of other projects. */
    private boolean isForeignSample(Manifest sample) {
        return !canBeCreated(sample)
                && crds.stream()
                        .noneMatch(crd ->
                                Json.text(crd.object(), "spec", "group").equals(sample.group()))
                && given.samples().stream()
                        .anyMatch(each -> OperatorManifests.definition(crds, each).isPresent());
    }

    private boolean isBesideOperator(Manifest object) {
        return object.kind().matches("ConfigMap|Secret|Service")
                && object.namespace().equals(operator.manifest().namespace());
    }

    private boolean isSetup(Manifest object) {
        return !object.equals(operator.manifest())
                && !isBesideOperator(object)
                && !object.kind().matches(OperatorManifests.CRD + "|" + WEBHOOKS)
                && !(hasRoles() && object.kind().matches(ROLES));
    }

    /** Without a role of its own, the operator is an administrator. */
    private boolean hasRoles() {
        return ofKind("(Cluster)?Role").findAny().isPresent();
    }

    /** An APIService without its server would break discovery. */
    private boolean canBeCreated(Manifest object) {
        return !object.kind().equals("APIService")
                && (BuiltInKinds.kinds()
                                        .byApiVersion(
                                                Json.text(object.object(), "apiVersion"),
                                                object.kind())
                                != null
                        || OperatorManifests.definition(crds, object).isPresent());
    }

    private Stream<ObjectNode> webhooks() {
        return ofKind(WEBHOOKS).flatMap(each -> Json.objectsAt(each.object(), "webhooks").stream());
    }

    private Optional<Manifest> serviceOf(JsonNode webhook) {
        return ofKind("Service")
                .filter(each ->
                        each.name().equals(Json.text(webhook, "clientConfig", "service", "name")))
                .findFirst();
    }

    private boolean isServedByOperator(JsonNode webhook) {
        return serviceOf(webhook).map(operator::isSelectedBy).orElse(true);
    }

    private Manifest withOwnWebhooks(Manifest configuration) {
        var own =
                Json.objectsAt(configuration.object(), "webhooks").stream()
                        .filter(this::isServedByOperator)
                        .toList();
        return configuration.with(copy -> copy.putArray("webhooks").addAll(own));
    }

    /** Returns the port of the operator to which the Service of its admission webhooks leads. */
    public OptionalInt webhookPort() {
        return webhooks()
                .filter(this::isServedByOperator)
                .flatMap(webhook ->
                        serviceOf(webhook).stream()
                                .flatMap(service ->
                                        Json.objectsAt(service.object(), "spec", "ports").stream())
                                .filter(port ->
                                        port.path("port").asInt(0)
                                                == Json.at(
                                                                webhook,
                                                                "clientConfig",
                                                                "service",
                                                                "port")
                                                        .asInt(HTTPS_PORT)))
                .mapToInt(port ->
                        operator.portNumber(
                                port.path(port.has("targetPort") ? "targetPort" : "port")))
                .filter(port -> port > 0)
                .findFirst();
    }

    /** Returns the kinds that the cluster lacks, and the webhooks that other Pods would serve. */
    public List<String> leftOut() {
        return Stream.concat(
                        Stream.concat(
                                        objects.stream()
                                                .filter(each ->
                                                        isSetup(each) && !canBeCreated(each)),
                                        given.samples().stream().filter(this::isForeignSample))
                                .map(Manifest::kind),
                        webhooks()
                                .filter(each -> !isServedByOperator(each))
                                .map(each -> "the webhook " + Json.text(each, "name")))
                .distinct()
                .toList();
    }
}
