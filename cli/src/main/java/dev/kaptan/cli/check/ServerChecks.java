package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;

import java.util.List;

/**
 * Checks that the API server, store, controllers and agents reject what they should, based on the
 * results of {@link ClusterSecurityProbes}.
 */
final class ServerChecks {

    private static final String PLUGIN_ADVICE =
            "enable the admission plugin %s: it is listed in"
                    + " kaptan.gateway.disabled-admission-plugins";

    private ServerChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                check(
                        "1.2.1",
                        "anonymous clients can read only health, version and discovery",
                        "remove the roles of system:anonymous and system:unauthenticated that"
                                + " expose %s"),
                check(
                        "1.2.6",
                        "requests are denied by default",
                        "a user without any role may %s: review authorization.yaml and the roles of"
                                + " system:authenticated"),
                check(
                        "1.2.7",
                        "nodes can access only what their Pods use",
                        "add the authorizer %s to authorization.yaml"),
                check("1.2.8", "RBAC is enabled", "add the authorizer %s to authorization.yaml"),
                check("1.2.12", "Pods get a service account", PLUGIN_ADVICE),
                check("1.2.13", "terminating namespaces reject new objects", PLUGIN_ADVICE),
                check("1.2.14", "nodes can modify only themselves and their Pods", PLUGIN_ADVICE),
                new SecurityCheck(
                        "1.2.16",
                        "an audit log is written",
                        Result.WARN,
                        "put a policy in %s and restart the cluster (docs/how-to/audit.md)",
                        evidence -> evidence.violationsOf("1.2.16")),
                check(
                        "1.2.27",
                        "new Secrets are encrypted in the store",
                        "give %s a provider other than identity"
                                + " (docs/how-to/keys-and-certificates.md)"),
                check(
                        "1.2.28",
                        "all Secrets are encrypted in the store",
                        "run kaptan secrets rotate: %s are stored unencrypted"),
                check(
                        "1.2.29",
                        "no server accepts TLS 1.0 or 1.1",
                        "make %s reject it: remove any override of jdk.tls.disabledAlgorithms"),
                check(
                        "1.3.7",
                        "controllers and scheduler listen only on loopback",
                        "set server.address to 127.0.0.1 for %s"),
                check(
                        "2.2",
                        "the store requires client certificates",
                        "set kaptan.state.tls.client-ca for %s"),
                check(
                        "4.2.1",
                        "agents reject anonymous requests",
                        "close the port of the agent on %s"),
                check(
                        "4.2.2",
                        "agents authorize only the API server",
                        "correct kaptan.agent.allowed-clients on %s"));
    }

    private static SecurityCheck check(String number, String title, String advice) {
        return new SecurityCheck(
                number, title, Result.FAIL, advice, evidence -> evidence.violationsOf(number));
    }
}
