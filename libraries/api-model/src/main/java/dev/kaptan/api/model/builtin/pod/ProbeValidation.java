package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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

    static void validate(ObjectNode container, String path, FieldErrors errors) {
        for (String name : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
            JsonNode probe = container.path(name);
            if (probe.isObject()) {
                validateProbe(probe, path + "." + name, !name.equals("readinessProbe"), errors);
            }
        }
        for (String name : List.of("postStart", "preStop")) {
            JsonNode hook = container.path("lifecycle").path(name);
            if (hook.isObject()) {
                validateHandler(hook, HOOK_HANDLERS, path + ".lifecycle." + name, errors);
            }
        }
    }

    /**
     * Rejects lifecycle hooks that sleep longer than the Pod's termination grace period.
     *
     * @param grace the grace period in seconds
     */
    static void validateSleepHooks(
            ObjectNode container, String path, long grace, FieldErrors errors) {
        for (String name : List.of("postStart", "preStop")) {
            JsonNode sleep = container.path("lifecycle").path(name).path("sleep");
            long seconds = sleep.path("seconds").asLong(0);
            if (sleep.isObject() && (seconds < 0 || seconds > grace)) {
                errors.invalid(
                        "%s.lifecycle.%s.sleep".formatted(path, name),
                        seconds,
                        "must be non-negative and less than terminationGracePeriodSeconds (%d)"
                                .formatted(grace));
            }
        }
    }

    private static void validateProbe(
            JsonNode probe, String path, boolean once, FieldErrors errors) {
        validateHandler(probe, PROBE_HANDLERS, path, errors);
        NON_NEGATIVE_FIELDS.forEach(
                time -> errors.requireNonNegative(path + "." + time, probe.path(time).asLong(0)));
        long successes = probe.path("successThreshold").asLong(1);
        if (once && successes != 1) {
            errors.invalid(path + ".successThreshold", successes, "must be 1");
        }
        if (probe.has("terminationGracePeriodSeconds")) {
            long grace = probe.path("terminationGracePeriodSeconds").asLong(0);
            if (!once) {
                errors.invalid(
                        path + ".terminationGracePeriodSeconds",
                        grace,
                        "must not be set for readinessProbes");
            } else if (grace <= 0) {
                errors.invalid(
                        path + ".terminationGracePeriodSeconds", grace, "must be greater than 0");
            }
        }
    }

    private static void validateHandler(
            JsonNode action, List<String> handlers, String path, FieldErrors errors) {
        var found = new ArrayList<>(handlers.stream().filter(action::has).toList());
        if (found.isEmpty()) {
            errors.required(path, "must specify a handler type");
            return;
        }
        String first = found.removeFirst();
        found.forEach(extra ->
                errors.forbidden(path + "." + extra, "may not specify more than 1 handler type"));
        JsonNode handler = action.path(first);
        String place = path + "." + first;
        switch (first) {
            case "exec" -> {
                if (handler.path("command").isEmpty()) {
                    errors.required(place + ".command");
                }
            }
            case "httpGet" -> {
                if (handler.path("path").asString("").isEmpty()) {
                    errors.required(place + ".path");
                }
                validatePort(handler.path("port"), place + ".port", errors);
                for (JsonNode header : handler.path("httpHeaders")) {
                    String name = header.path("name").asString("");
                    errors.invalid(place + ".httpHeaders", name, NameValidation.httpHeader(name));
                }
            }
            case "tcpSocket", "grpc" -> validatePort(handler.path("port"), place + ".port", errors);
            default -> {}
        }
    }

    private static void validatePort(JsonNode port, String path, FieldErrors errors) {
        if (port.isString()) {
            errors.invalid(path, port.asString(), NameValidation.portName(port.asString()));
        } else {
            long number = port.asLong(0);
            NameValidation.portNumber(number).forEach(text -> errors.invalid(path, number, text));
        }
    }
}
