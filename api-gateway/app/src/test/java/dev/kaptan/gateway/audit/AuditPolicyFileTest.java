package dev.kaptan.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Yaml;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditPolicyFileTest {

    private static AuditPolicy policy(String rules) {
        String file =
                """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                omitManagedFields: true
                rules:\u0020\
                """
                        + rules;
        return AuditPolicyFile.parse(Yaml.parseObject(file.getBytes(UTF_8)));
    }

    /** Each of these rules would match more requests than intended and suppress their events. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{level: None} | rules: must be a list of objects",
                "[{level: None, users: ann}] | rules[0].users: must be a list of strings",
                "[{level: None, verbs: [get, 1]}] | rules[0].verbs: must be a list of strings",
                "[{level: None, user: [ann]}] | unknown field \"rules[0].user\"",
                "[{level: None, resources: {group: apps}}] | rules[0].resources: must be a list of"
                        + " objects",
                "[{level: None, resources: [{group: apps, resource: [deployments]}]}] |"
                        + " unknown field \"rules[0].resources[0].resource\"",
                "[{level: None, resources: [{resourceNames: [a]}]}] |"
                        + " rules[0].resources[0].resourceNames: using resourceNames requires at"
                        + " least one resource"
            })
    void reportsErrorsInThePolicy(String rules, String message) {
        assertThatThrownBy(() -> policy(rules)).hasMessage(message);
    }

    @Test
    void aRuleInheritsUnsetFieldsFromThePolicy() {
        AuditRule rule =
                policy("[{level: Metadata, users: null, omitManagedFields: null}]")
                        .rules()
                        .getFirst();
        assertThat(rule.users()).isEmpty();
        assertThat(rule.omitManagedFields()).isNull();
    }
}
