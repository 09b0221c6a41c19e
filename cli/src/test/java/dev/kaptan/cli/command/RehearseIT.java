package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;

class RehearseIT extends RehearseFixture {

    private static final Path ACCIDENTS = Path.of("src/test/resources/rehearsal/accidents.yaml");

    private static final String HOOK =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
            spec:
              template:
                spec: {restartPolicy: Never, serviceAccountName: absent, containers: [{name: main, image: app}]}
            """;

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
                        "differs Secret/login");
        assertThat(result.output())
                .contains(
                        "couldn't find key token",
                        "restarted StatefulSet/db (warning)",
                        "gap Service/db (warning)",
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
        assertFails(rehearse(incomplete, good, "--report-dir=" + work), "missing in charts/");
        assertThat(work.resolve("report.md"))
                .content()
                .contains("**left out**", "missing in charts/");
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
        var chart =
                chart(
                        "repo/app",
                        1,
                        WEB.formatted(1, "")
                                + "apiVersion: v1\nkind: Namespace\nmetadata: {name: extra}");
        commit("repo");
        chart("repo/app", 2, WEB.formatted(1, "").replace("app: web", "app: other"));
        var baseline = "--baseline=" + work.resolve("accepted");

        assertThat(rehearse("--since=HEAD", chart, baseline, "--update-baseline").orThrow())
                .startsWith("rejected Deployment/web\n")
                .contains("deleted Namespace/extra\n  Once the upgrade no longer fails");
        assertThat(
                        rehearse("--since=HEAD", chart, baseline, "--kubernetes-version=1.34,1.37")
                                .orThrow())
                .contains("no findings", "1.34, 1.37", "accepts 2 more");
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

        assertThat(
                        findings(
                                rehearse(
                                        chart("old", 1, web),
                                        chart("new", 2, web),
                                        "--fail-on=differs")))
                .containsExactly("differs CustomResourceDefinition/bees.example.com");
    }

    @Test
    @Tag("nightly")
    void onlyAValueWhoseEffectIsLostCountsAsIgnored() throws IOException {
        var template =
                "# a\n"
                    + "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {debug: '%s',"
                    + " cache: '%s', mode: '{{ .Values.mode }}', salt: '{{ randAlpha 8 }}'}}";
        var old = chart("old", 1, template.formatted("{{ .Values.debug }}", "{{ .Values.cache }}"));
        var next = chart("new", 2, template.formatted("{{ .Values.verbose }}", "true"));
        var values = file("values.yaml", "{debug: true, cache: true, mode: fancy, typo: 1}");

        assertThat(findings(rehearse(old, next, "-f", values)))
                .containsExactly("ignored Value/debug");
        assertThat(
                        rehearse(
                                        old,
                                        next,
                                        "--old-values",
                                        values,
                                        "--new-values",
                                        file("moved.yaml", "{verbose: true, mode: fancy}"))
                                .orThrow())
                .startsWith("no findings");
    }

    @Test
    @Tag("nightly")
    void theValuesOfOnlyTheOldChartDoNotReachTheNewOne() throws IOException {
        var chart =
                chart(
                        "chart",
                        1,
                        "# a\n"
                            + "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: '{{"
                            + " .Values.claim | default \"data\" }}'}, spec: {accessModes:"
                            + " [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");

        assertThat(findings(rehearse(chart, "--old-values", file("old.yaml", "claim: own"))))
                .containsExactly("deleted PersistentVolumeClaim/own");
    }

    @Test
    @Tag("nightly")
    void aFieldThatTheServerKeepsDiffersFromAnInstall() throws IOException {
        var service =
                "# a\n"
                        + "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {%s ports:"
                        + " [{port: 80}]}}";

        assertThat(
                        findings(
                                rehearse(
                                        chart("old", 1, service.formatted("clusterIP: None,")),
                                        chart("new", 2, service.formatted("")))))
                .containsExactly("differs Service/web");
    }

    @Test
    @Tag("nightly")
    void foreignKindsAndRoomForReplicasAreAssumed() throws IOException {
        var template =
                """
                {{- if not (.Capabilities.APIVersions.Has "example.com/v1") }}{{ fail "install example.com/v1" }}{{ end }}
                apiVersion: example.com/v1
                kind: Monitor
                metadata: {name: web}
                ---
                """
                        + WEB.replace("spec:\n  selector", "spec:\n  replicas: 3\n  selector")
                                .formatted(
                                        "{{ .Chart.Version }}",
                                        "affinity: {podAntiAffinity:"
                                            + " {requiredDuringSchedulingIgnoredDuringExecution:"
                                            + " [{topologyKey: kubernetes.io/hostname,"
                                            + " labelSelector: {matchLabels: {app: web}}}]}}");

        assertThat(rehearse(chart("old", 1, template), chart("new", 2, template)).orThrow())
                .contains(
                        "The kind Monitor in example.com/v1 exists",
                        "The cluster has 4 nodes.",
                        "left out 0");
    }

    @Test
    @Tag("nightly")
    void whatACopyLacksComesFromHelmsReleaseOrIsLeftOut() throws IOException {
        var binding =
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name:"
                        + " web}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole,"
                        + " name: %s}}";
        var release = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(release)) {
            out.write(
                    "{'name':'app','namespace':'default','version':1,'info':{'status':'deployed'},'chart':{'metadata':{'name':'app','version':'1.0.0'}},'manifest':'%s'}"
                            .formatted(binding.formatted("view").replaceFirst("^", "# a\\\\n"))
                            .replace('\'', '"')
                            .getBytes(UTF_8));
        }
        var copy =
                file(
                        "cluster.yaml",
                        "{apiVersion: v1, kind: Secret, type: helm.sh/release.v1, metadata: {name: sh.helm.release.v1.app.v1, labels: {owner: helm, name: app, status: deployed, version: '1'}}, stringData: {release: %s}}"
                                .formatted(
                                        Base64.getEncoder().encodeToString(release.toByteArray())));
        var edited = "# a\n" + binding.formatted("edit");

        assertThat(findings(rehearse("--from", copy, chart("new", 2, edited))))
                .containsExactly("rejected RoleBinding/web");
        var plain = rehearse("--from", copy, file("new.yaml", edited));
        assertThat(plain.exitCode()).isEqualTo(1);
        assertThat(plain.output()).contains("the copy has no RoleBinding", "left out 1");
    }
}
