package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

class DeletedDefaultsTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String EDITED = RBAC + "/clusterrolebindings/system:public-info-viewer";

    @Test
    @Tag("integration")
    void recreatesDeletedRolesAndBindingsAndKeepsEditedOnes() {
        try (var cluster = new TestServer()) {
            var deleted =
                    List.of(
                            RBAC + "/clusterroles/system:controller:job-controller",
                            RBAC + "/clusterrolebindings/system:controller:job-controller",
                            RBAC
                                    + "/namespaces/kube-system/roles/extension-apiserver-authentication-reader",
                            "/apis/apiregistration.k8s.io/v1/apiservices/v1.apps");
            cluster.merge(EDITED, "{\"subjects\":[]}");
            deleted.forEach(cluster::delete);

            deleted.forEach(path -> new TestCrds(cluster).awaitCode(path, 200));

            assertThat(cluster.get(EDITED).path("subjects")).isEmpty();
        }
    }
}
