package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Rehearses upgrades with the real Helm and kubectl, in this JVM. */
class RehearseIT {

    private static final Path TOOLS =
            Path.of(
                    System.getenv()
                            .getOrDefault("KAPTAN_TOOLS_BIN", "/usr/local/lib/kaptan-test/bin"));
    private static final Path ACCIDENTS = Path.of("src/test/resources/rehearsal/accidents.yaml");

    private static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers: [{name: main, image: "app:%s"}]
                  %s
            ---
            """;

    private static final String HOOK =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
            spec:
              template:
                spec: {restartPolicy: Never, serviceAccountName: absent, containers: [{name: main, image: app}]}
            """;

    @TempDir private Path work;

    @BeforeEach
    void requireTools() {
        assumeThat(TOOLS.resolve("helm")).as("helm is installed").exists();
    }

    private String file(String name, String text) throws IOException {
        Files.createDirectories(work.resolve(name).getParent());
        return Files.writeString(work.resolve(name), text).toString();
    }

    private String chart(String name, int version, String template) throws IOException {
        file(
                name + "/Chart.yaml",
                "{apiVersion: v2, name: app, version: %d.0.0}".formatted(version));
        file(name + "/templates/app.yaml", template);
        return work.resolve(name).toString();
    }

    private static ExternalCommand.Result rehearse(String... arguments) {
        var words =
                new ArrayList<>(
                        List.of(
                                "rehearse",
                                "--helm=" + TOOLS.resolve("helm"),
                                "--kubectl=" + TOOLS.resolve("kubectl")));
        words.addAll(List.of(arguments));
        return CommandUnderTest.run(words);
    }

    /** Returns the first lines of the findings, which must exist. */
    private static List<String> findings(ExternalCommand.Result result) {
        assertThat(result.exitCode()).as(result.all()).isEqualTo(2);
        return result.output().lines().filter(line -> line.matches("[a-z-]+ \\w+/.*")).toList();
    }

    private static void assertFails(ExternalCommand.Result result, String... parts) {
        assertThat(result.exitCode()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).hasLineCount(1).contains(parts);
    }

    @Test
    void oneUpgradeHasManyAccidentsAndNoReportShowsASecret() throws IOException {
        var template = Files.readString(ACCIDENTS);

        var result =
                rehearse(
                        chart("old", 1, template),
                        chart("new", 2, template),
                        "--report-dir",
                        work.toString());

        assertThat(findings(result))
                .containsExactly(
                        "deleted PersistentVolumeClaim/data-1.0.0",
                        "never-ready Deployment/probed",
                        "never-ready Deployment/tuned",
                        "never-ready CronJob/report",
                        "changed-secret Secret/login",
                        "restarted StatefulSet/db",
                        "gap Service/db",
                        "differs Secret/login");
        assertThat(result.output())
                .contains(
                        "couldn't find key token",
                        "Source: app/templates/app.yaml",
                        "PriorityClass/high exists.",
                        "StorageClass/fast exists.",
                        "label pool=data",
                        "example.com/gpu",
                        "Secret/external exists.",
                        "ValidatingWebhookConfiguration/guard");
        var reports = new StringBuilder(result.all());
        for (var name : List.of("report.html", "report.md", "junit.xml")) {
            reports.append(Files.readString(work.resolve(name)));
        }
        assertThat(reports)
                .contains("patch StatefulSet default/db", "<failure")
                .doesNotContain("hunter", "aHVudGVy");
    }

    @Test
    @Tag("nightly")
    void aHookThatCannotStartIsAFindingOnlyInTheNewVersion() throws IOException {
        var good = chart("good", 1, WEB.formatted(1, ""));
        var bad = chart("bad", 2, WEB.formatted(1, "") + HOOK);

        assertThat(findings(rehearse(good, bad, "--rollback")))
                .containsExactly("never-ready Job/migrate");
        assertThat(findings(rehearse(bad))).containsExactly("never-ready Job/migrate");
        assertFails(rehearse(bad, good), "does not install", "absent");
    }

    @Test
    @Tag("nightly")
    void badInputGetsOneMessage() throws IOException {
        var good = chart("good", 1, WEB.formatted(1, ""));
        var incomplete = chart("incomplete", 2, "");
        file(
                "incomplete/Chart.yaml",
                "{apiVersion: v2, name: app, version: 2.0.0, dependencies: [{name: db, version:"
                        + " 1.0.0}]}");

        assertFails(
                rehearse(good, chart("broken", 2, "{{ .Values.a.b }}")),
                "does not render",
                "nil pointer");
        assertFails(rehearse(incomplete, good), "missing in charts/");
        assertFails(rehearse(good, "--helm=/nonexistent/helm"), "cannot run /nonexistent/helm");
        assertFails(rehearse(good, work + "/absent"), "does not exist");
        var copy =
                file(
                        "cluster.yaml",
                        "{apiVersion: v1, kind: Secret, metadata: {name:"
                            + " sh.helm.release.v1.shop.v1, labels: {owner: helm, name: shop}}}");
        assertFails(
                rehearse("--from", copy, good),
                "no deployed release app",
                "--release shop -n default");
        assertFails(
                rehearse(good, "--", "--kube-context=production"),
                "--kube-context cannot be passed on");
    }

    @Test
    @Tag("nightly")
    void aRevisionIsComparedWithTheWorkTreeAndABaselineAcceptsTheResult() throws IOException {
        var chart = chart("repo/app", 1, WEB.formatted(1, ""));
        ExternalCommand.of(
                        "sh",
                        "-c",
                        "git init -q . && git add . && git -c user.name=a -c"
                                + " user.email=a@example.com commit -qm old")
                .in(work.resolve("repo"))
                .run(Duration.ofMinutes(1))
                .orThrow();
        chart("repo/app", 2, WEB.formatted(1, "").replace("app: web", "app: other"));
        var baseline = "--baseline=" + work.resolve("accepted");

        assertThat(rehearse("--since=HEAD", chart, baseline, "--update-baseline").orThrow())
                .startsWith("rejected Deployment/web\n");
        assertThat(
                        rehearse("--since=HEAD", chart, baseline, "--kubernetes-version=1.34,1.37")
                                .orThrow())
                .contains("safe", "1.34, 1.37", "accepts 1 more");
        assertFails(rehearse("--since=absent", chart), "from the revision absent");
    }

    @Test
    @Tag("nightly")
    void aKustomizationIsRolledBackOnDescribedNodes() throws IOException {
        for (var version : List.of("old", "new")) {
            file(version + "/kustomization.yaml", "resources: [web.yaml]");
        }
        file("old/web.yaml", WEB.formatted(1, ""));
        file(
                "new/web.yaml",
                WEB.formatted(2, "nodeSelector: {pool: other}")
                        + "apiVersion: v1\nkind: Secret\nmetadata: {name: added}");
        var nodes =
                file(
                        "nodes.yaml",
                        "apiVersion: v1\nkind: Node\nmetadata: {name: small, labels: {pool: web}}");

        var result = rehearse(work + "/old", work + "/new", "--setup", nodes, "--rollback");

        assertThat(findings(result)).containsExactly("never-ready Deployment/web");
        assertThat(result.output()).contains("didn't match Pod's node affinity/selector");
    }

    @Test
    @Tag("nightly")
    void theFieldManagersAndQuotasOfTheUsersClusterApply() throws IOException {
        var cluster =
                file(
                        "cluster.yaml",
                        """
                        apiVersion: v1
                        kind: List
                        items:
                        - {apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: default, uid: a}, spec: {hard: {pods: "0"}}}
                        - apiVersion: v1
                          kind: ConfigMap
                          metadata:
                            name: settings
                            namespace: default
                            uid: b
                            resourceVersion: "7"
                            managedFields:
                            - {manager: argo, operation: Apply, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:mode": {}}}}
                          data: {mode: plain}
                        """);
        var next =
                file(
                        "new.yaml",
                        WEB.formatted(1, "")
                                + "apiVersion: v1\n"
                                + "kind: ConfigMap\n"
                                + "metadata: {name: settings}\n"
                                + "data: {mode: fancy}");

        var result = rehearse("--from", cluster, next, "--", "--server-side");

        assertThat(findings(result))
                .containsExactly("rejected ConfigMap/settings", "never-ready Deployment/web");
        assertThat(result.output()).contains("conflict with \"argo\"", "exceeded quota: few");
    }

    @Test
    @Tag("nightly")
    void aNewOperatorRestartsPodsAndDeletesAnObject() throws IOException {
        var kubectl = TOOLS.resolve("kubectl").toString();
        var operator =
                "%1$s get configmaps && %1$s apply -f %%s && %1$s delete configmap %%s --ignore-not-found && exec sleep 600"
                        .formatted(kubectl);
        var sample =
                file("sample.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: sample}");
        var old =
                "--old-operator="
                        + operator.formatted(file("old.yaml", WEB.formatted(1, "")), "none");

        assertThat(
                        findings(
                                rehearse(
                                        old,
                                        "--new-operator="
                                                + operator.formatted(
                                                        file("new.yaml", WEB.formatted(2, "")),
                                                        "sample"),
                                        "--apply",
                                        sample,
                                        "--in-pod")))
                .containsExactly("deleted ConfigMap/sample", "restarted Deployment/web");
        assertFails(
                rehearse(
                        "--old-operator=exit 3",
                        "--new-operator=true",
                        "--apply",
                        sample,
                        "--in-pod"),
                "the old operator exited with code 3");
    }

    @Test
    @Tag("nightly")
    void theCrdsOfAChartAreComparedOneByOne() throws IOException {
        var crd =
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %1$ss.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: %1$ss, kind: %2$s}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {%3$s: {type: string}}}}}
                """;
        for (var version : List.of("old", "new")) {
            file(version + "/crds/a.yaml", crd.formatted("ant", "Ant", "same"));
            file(version + "/crds/b.yaml", crd.formatted("bee", "Bee", version));
        }
        var web = WEB.formatted(1, "");

        assertThat(findings(rehearse(chart("old", 1, web), chart("new", 2, web))))
                .containsExactly("differs CustomResourceDefinition/bees.example.com");
    }
}
