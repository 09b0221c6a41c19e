package dev.kaptan.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.cli.permissions.ResolvedBinding;

import io.fabric8.kubernetes.api.model.rbac.SubjectBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class PermissionUsageTest {

    @Test
    void doesNotCallAPermissionUnusedIfTheLogCannotShowItsUse() {
        var rule =
                new PolicyRule(
                        List.of("bind", "update"),
                        List.of(""),
                        List.of("pods", "pods/finalizers"),
                        List.of(),
                        List.of());
        var ada = new SubjectBuilder().withKind("User").withName("ada").build();
        var binding = new ResolvedBinding("b", "r", false, List.of(ada), List.of(rule));

        assertThat(new PermissionUsage("ada").unused(List.of(binding)))
                .containsExactly("b, role r: update pods");
    }
}
