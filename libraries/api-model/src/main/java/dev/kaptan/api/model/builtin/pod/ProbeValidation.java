package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.ArrayList;
import java.util.List;

/** Validates probes and lifecycle hooks as upstream does. */
final class ProbeValidation {

    private static final List<String> PROBE_HANDLERS =
            List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> HOOK_HANDLERS =
            List.of("exec", "httpGet", "tcpSocket", "sleep");
    private static final List<String> NON_NEGATIVE_FIELDS =
            List.of(
                    "initialDelaySeconds",
                    "timeoutSeconds",
                    "periodSeconds",
                    "successThreshold",
                    "failureThreshold");

    private ProbeValidation() {}

    static void validate(Field container) {
        for (String name : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
            if (container.has(name)) {
                validateProbe(container.get(name), !name.equals("readinessProbe"));
            }
        }
        for (String name : List.of("postStart", "preStop")) {
            Field hook = container.get("lifecycle", name);
            if (hook.isSet()) {
                validateHandler(hook, HOOK_HANDLERS);
            }
        }
    }

    /**
     * Rejects lifecycle hooks that sleep longer than the Pod's termination grace period.
     *
     * @param grace the grace period in seconds
     */
    static void validateSleepHooks(Field container, long grace) {
        for (String name : List.of("postStart", "preStop")) {
            Field sleep = container.get("lifecycle", name, "sleep");
            if (sleep.isSet()) {
                sleep.get("seconds")
                        .reportedAt(sleep)
                        .requireBetween(
                                0,
                                grace,
                                "must be non-negative and less than terminationGracePeriodSeconds (%d)"
                                        .formatted(grace));
            }
        }
    }

    private static void validateProbe(Field probe, boolean once) {
        validateHandler(probe, PROBE_HANDLERS);
        NON_NEGATIVE_FIELDS.forEach(time -> probe.get(time).requireNonNegative());
        Field successes = probe.get("successThreshold").or(1);
        successes.invalidIf(once && successes.number() != 1, "must be 1");
        Field grace = probe.get("terminationGracePeriodSeconds");
        if (grace.isSet()) {
            grace.invalidIf(!once, "must not be set for readinessProbes");
            grace.invalidIf(once && grace.number() <= 0, "must be greater than 0");
        }
    }

    private static void validateHandler(Field action, List<String> handlers) {
        var found = new ArrayList<>(handlers.stream().filter(action::has).toList());
        if (found.isEmpty()) {
            action.required("must specify a handler type");
            return;
        }
        String first = found.removeFirst();
        found.forEach(
                extra -> action.get(extra).forbidden("may not specify more than 1 handler type"));
        Field handler = action.get(first);
        switch (first) {
            case "exec" -> handler.get("command").require();
            case "httpGet" -> {
                handler.get("path").require();
                handler.get("port").checkPort();
                Field headers = handler.get("httpHeaders");
                for (Field header : headers.items()) {
                    header.get("name").reportedAt(headers).check(NameValidation::httpHeader);
                }
            }
            case "tcpSocket", "grpc" -> handler.get("port").checkPort();
            default -> {}
        }
    }
}
