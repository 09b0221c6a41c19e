package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashMap;
import java.util.List;

/** Tests what happens when an administrator deletes the cluster's built-in objects. */
@Tag("integration")
class DeletedBuiltInsTest {

    private static final String STORAGE = "/apis/storage.k8s.io/v1/storageclasses";
    private static final String INGRESS = "/apis/networking.k8s.io/v1/ingressclasses";
    private static final String SNAPSHOT = "/apis/snapshot.storage.k8s.io/v1/volumesnapshotclasses";
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
    private static final String DEFAULT = "is-default-class";

    private static final List<String> DELETED =
            List.of(
                    STORAGE + "/standard",
                    INGRESS + "/kaptan",
                    SNAPSHOT + "/standard",
                    "/apis/gateway.networking.k8s.io/v1/gatewayclasses/kaptan",
                    CRDS + "httproutes.gateway.networking.k8s.io",
                    CRDS + "volumesnapshots.snapshot.storage.k8s.io",
                    "/api/v1/namespaces/kube-system/services/kube-dns");

    @Test
    @Timeout(300)
    void areRecreatedWithoutOverridingTheUsersDefaultClass() throws Exception {
        try (var cluster = MultiTenantCluster.simulated();
                var user = new NoisyTenant(cluster.server(), cluster.kubeconfig())) {
            for (String path : DELETED) {
                user.await(path, "creationTimestamp");
            }
            user.create(
                    INGRESS,
                    """
                    {"metadata": {"name": "mine", "annotations": {"ingressclass.kubernetes.io/is-default-class": "true"}},
                     "spec": {"controller": "example.com/mine"}}
                    """);
            var uids = new HashMap<String, String>();
            for (String path : DELETED) {
                uids.put(path, uid(user, path));
                assertThat(user.send("DELETE", path, NoisyNeighborScenario.JSON, "").code())
                        .isEqualTo(200);
            }

            for (String path : DELETED) {
                String before = uids.get(path);
                Polling.await(path).until(() -> !List.of("", before).contains(uid(user, path)));
            }

            assertThat(get(user, STORAGE + "/standard")).contains(DEFAULT);
            assertThat(get(user, SNAPSHOT + "/standard")).contains(DEFAULT);
            assertThat(get(user, INGRESS + "/kaptan")).doesNotContain(DEFAULT);
        }
    }

    private static String uid(NoisyTenant user, String path) throws Exception {
        return Json.text(Json.parse(get(user, path)), "metadata", "uid");
    }

    private static String get(NoisyTenant user, String path) throws Exception {
        return user.send("GET", path, NoisyNeighborScenario.JSON, "").text();
    }
}
