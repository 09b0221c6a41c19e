package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CheckFinding.Result;

import java.util.List;

/**
 * What API server, store, controllers and agents must refuse; {@link ClusterProbes} has asked them.
 */
final class ServerChecks {

    private static final String PLUG_IN =
            "enable the admission plug-in %s: it stands in"
                    + " kaptan.gateway.disabled-admission-plugins";

    private ServerChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                check(
                        "1.2.1",
                        "strangers see health, versions and discovery only",
                        "remove the roles of system:anonymous and system:unauthenticated that open"
                                + " %s"),
                check(
                        "1.2.6",
                        "nothing is allowed without a reason",
                        "a user without any role may %s: look into authorization.yaml and at the"
                                + " roles of system:authenticated"),
                check(
                        "1.2.7",
                        "nodes reach only what their Pods use",
                        "add the authorizer %s to authorization.yaml"),
                check("1.2.8", "roles decide", "add the authorizer %s to authorization.yaml"),
                check("1.2.12", "Pods get a service account", PLUG_IN),
                check("1.2.13", "namespaces that end take no new objects", PLUG_IN),
                check("1.2.14", "nodes change only themselves and their Pods", PLUG_IN),
                new SecurityCheck(
                        "1.2.16",
                        "an audit log is written",
                        Result.WARN,
                        "put a policy into %s and start again (docs/runbooks/audit.md)",
                        evidence -> evidence.answered("1.2.16")),
                check(
                        "1.2.27",
                        "new Secrets are encrypted in the store",
                        "give %s a provider other than identity"
                                + " (docs/runbooks/encrypt-secrets.md)"),
                check(
                        "1.2.28",
                        "all Secrets are encrypted in the store",
                        "run ./kaptan secrets rotate: %s lie there plainly"),
                check(
                        "1.2.29",
                        "nobody speaks TLS 1.0 or 1.1",
                        "let %s refuse it: remove what changes jdk.tls.disabledAlgorithms"),
                check(
                        "1.3.7",
                        "controllers and scheduler listen on this machine only",
                        "set server.address to 127.0.0.1 for %s"),
                check(
                        "2.2",
                        "the store takes clients with a certificate only",
                        "set kaptan.state.tls.client-ca for %s"),
                check(
                        "4.2.1",
                        "agents answer nobody without credentials",
                        "close the port of the agent on %s"),
                check(
                        "4.2.2",
                        "agents obey the API server only",
                        "correct kaptan.agent.allowed-clients on %s"));
    }

    private static SecurityCheck check(String number, String title, String advice) {
        return new SecurityCheck(number, title, Result.FAIL, advice, evidence -> evidence.answered(number));
    }
}
