package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.DeprecatedNodeLabels;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.api.model.validation.ResourceNames;
import dev.kaptan.helpers.GoStrings;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Produces upstream's warnings for valid Pods and Pod templates. */
public final class PodWarnings {
    private static final int MAX_COMPARED_PORTS = 8;
    private static final String[] BYTES = {"memory", "ephemeral-storage"};

    private final List<String> warnings = new ArrayList<>();

    private PodWarnings() {}

    static List<String> ofPod(ObjectNode pod) {
        var found = new PodWarnings();
        found.warnings.addAll(ofName(pod, "the Pod's hostname"));
        found.check(Field.of(pod), true);
        return found.warnings;
    }

    /**
     * Returns the warnings for an object's Pod template, unless this is an update that leaves the
     * generation as it is.
     *
     * @param path the field names that lead to the template
     */
    public static List<String> ofTemplate(
            ObjectNode object, @Nullable ObjectNode old, String... path) {
        var found = new PodWarnings();
        if (old == null
                || !Json.at(object, "metadata", "generation")
                        .equals(Json.at(old, "metadata", "generation"))) {
            found.check(Field.of(object).get(path), false);
        }
        return found.warnings;
    }

    /**
     * Warns if a workload's name is not a DNS label, because its Pods would get surprising
     * hostnames.
     */
    public static List<String> ofWorkloadName(ObjectNode object) {
        return ofName(object, "Pod names and hostnames");
    }

    private static List<String> ofName(ObjectNode object, String use) {
        List<String> errors = NameValidation.dnsLabel(Json.text(object, "metadata", "name"));
        return errors.isEmpty()
                ? List.of()
                : List.of(
                        "metadata.name: this is used in %s, which can result in surprising behavior; a DNS label is recommended: [%s]"
                                .formatted(use, String.join(" ", errors)));
    }

    private void check(Field pod, boolean isPod) {
        Field spec = pod.get("spec");
        checkPlacement(spec);
        warnings.addAll(PodAnnotations.warnings(pod, isPod));
        spec.get("volumes").items().forEach(volume -> warnings.addAll(VolumeWarnings.of(volume)));
        checkDuplicates(spec.get("hostAliases"), "ip");
        checkDuplicates(spec.get("imagePullSecrets"), "name");
        spec.get("imagePullSecrets").items().stream()
                .map(secret -> secret.get("name"))
                .filter(Field::isEmpty)
                .forEach(name -> warnings.add(name.warning("invalid empty name \"\"")));
        add(ResourceNames.fractionalBytes(spec.get("overhead"), BYTES));
        Containers.of(spec).forEach(this::checkContainer);
        checkPorts(
                Containers.of(spec).stream()
                        .flatMap(container -> container.get("ports").items().stream())
                        .toList());
        Field grace = spec.get("terminationGracePeriodSeconds");
        if (grace.number() < 0) {
            warnings.add(
                    grace.warning(
                            "must be >= 0; negative values are invalid and will be treated as 1"));
        }
        add(
                IpFields.addressWarnings(
                        Stream.concat(
                                spec.get("dnsConfig", "nameservers").items().stream(),
                                spec.get("hostAliases").items().stream()
                                        .map(alias -> alias.get("ip")))));
    }

    private void add(Stream<String> more) {
        more.forEach(warnings::add);
    }

    private void checkPlacement(Field spec) {
        Field selector = spec.get("nodeSelector");
        selector.keys()
                .forEach(label ->
                        add(DeprecatedNodeLabels.advice(label).map(selector.key(label)::warning)));
        Field affinity = spec.get("affinity", "nodeAffinity");
        affinity.get("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
                .items()
                .forEach(term -> add(DeprecatedNodeLabels.ofExpressions(term)));
        affinity.get("preferredDuringSchedulingIgnoredDuringExecution")
                .items()
                .forEach(term -> checkPreference(term.get("preference")));
        spec.get("topologySpreadConstraints")
                .items()
                .forEach(constraint ->
                        add(DeprecatedNodeLabels.ofKey(constraint.get("topologyKey"))));
        add(
                MatchLabelKeys.terms(spec).stream()
                        .map(term -> term.get("labelSelector"))
                        .filter(each -> !each.isSet())
                        .map(each ->
                                each.warning("a null labelSelector results in matching no pod")));
    }

    private void checkPreference(Field term) {
        add(DeprecatedNodeLabels.ofExpressions(term));
        for (Field expression : term.get("matchExpressions").items()) {
            expression
                    .get("values")
                    .items()
                    .forEach(value ->
                            add(
                                    NameValidation.labelValue(value.text()).stream()
                                            .map(error ->
                                                    value.warning(
                                                            value.text()
                                                                    + " is invalid, "
                                                                    + error))));
        }
    }

    private void checkDuplicates(Field list, String key) {
        var seen = new HashSet<String>();
        add(
                list.items().stream()
                        .map(item -> item.get(key))
                        .filter(each -> !seen.add(each.text()))
                        .map(each ->
                                each.warning(
                                        "duplicate " + key + " " + GoStrings.quote(each.text()))));
    }

    private void checkContainer(Field container) {
        Stream.of("limits", "requests")
                .forEach(list ->
                        add(
                                ResourceNames.fractionalBytes(
                                        container.get("resources", list), BYTES)));
        var names = new HashSet<String>();
        for (Field variable : container.get("env").items()) {
            String name = variable.get("name").text();
            String reference = "$(" + name + ")";
            boolean extendsEarlier =
                    variable.get("value").text().contains(reference)
                            && !variable.get("value").is(reference);
            if (!names.add(name) && !extendsEarlier) {
                warnings.add(
                        variable.warning(
                                "hides previous definition of %s, which may be dropped when using apply"
                                        .formatted(GoStrings.quote(name))));
            }
        }
    }

    private void checkPorts(List<Field> ports) {
        var byNumber = new HashMap<String, List<Field>>();
        var byName = new HashMap<String, Field>();
        for (Field port : ports) {
            String name = port.get("name").text();
            if (port.get("hostIP").isSet() && !port.get("hostPort").isSet()) {
                warnings.add(
                        port.warning(
                                "hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%d Protocol:%s HostIP:%s}"
                                        .formatted(
                                                name,
                                                port.get("containerPort").number(),
                                                port.get("protocol").text(),
                                                port.get("hostIP").text())));
            }
            List<Field> earlier =
                    byNumber.computeIfAbsent(
                            port.get("containerPort").text() + port.get("protocol").text(),
                            key -> new ArrayList<>());
            for (Field other : earlier) {
                String kind = conflict(port, other);
                if (kind != null) {
                    warnings.add(port.warning(kind + " port definition with " + other.path()));
                }
            }
            // Bounds the warnings of a Pod that repeats one port many times.
            if (earlier.size() < MAX_COMPARED_PORTS) {
                earlier.add(port);
            }

            Field namesake = name.isEmpty() ? null : byName.putIfAbsent(name, port);
            if (namesake != null) {
                warnings.add(
                        port.warning(
                                "duplicate port name \"%s\" with %2$s, services and probes that select ports by name will use %2$s"
                                        .formatted(name, namesake.path())));
            }
        }
    }

    /** Returns how two definitions of one container port conflict, or null if they do not. */
    private static @Nullable String conflict(Field port, Field other) {
        boolean isSameHostPort = port.get("hostPort").number() == other.get("hostPort").number();
        if (isSameHostPort && port.get("hostIP").is(other.get("hostIP").text())) {
            return "duplicate";
        }
        if (!port.get("hostPort").isSet() || !other.get("hostPort").isSet()) {
            return "overlapping";
        }
        return isSameHostPort && port.get("hostIP").isSet() != other.get("hostIP").isSet()
                ? "dangerously ambiguous"
                : null;
    }
}
