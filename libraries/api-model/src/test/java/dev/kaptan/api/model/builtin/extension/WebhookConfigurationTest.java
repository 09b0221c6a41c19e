package dev.kaptan.api.model.builtin.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected messages come from upstream's {@code ValidateValidatingWebhookConfiguration}. */
class WebhookConfigurationTest {

    private static final String VALID =
            """
            name: a.example.com, sideEffects: None, admissionReviewVersions: [v1],
            clientConfig: {url: "https://a"}, rules: [{operations: [CREATE], apiGroups: [""],
            apiVersions: [v1], resources: [pods]}]
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "||",
                "name: a.example.com | name: a.b | webhooks[0].name: Invalid value: \"a.b\": should"
                        + " be a domain with at least three segments separated by dots",
                "sideEffects: None | sideEffects: Some | webhooks[0].sideEffects: Unsupported"
                        + " value: \"Some\": supported values: \"None\", \"NoneOnDryRun\"",
                "sideEffects: None | timeoutSeconds: 31 | webhooks[0].sideEffects: Required value:"
                        + " must specify one of None, NoneOnDryRun;webhooks[0].timeoutSeconds:"
                        + " Invalid value: 31: the timeout value must be between 1 and 30 seconds",
                "admissionReviewVersions: [v1] | admissionReviewVersions: [v3] |"
                        + " webhooks[0].admissionReviewVersions: Invalid value: [\"v3\"]: must"
                        + " include at least one of v1, v1beta1",
                "clientConfig: {url: \"https://a\"} | clientConfig: {} | webhooks[0].clientConfig:"
                        + " Required value: exactly one of url or service is required",
                "url: \"https://a\" | url: \"http://a?b=c\" | webhooks[0].clientConfig.url: Invalid"
                    + " value: \"http\": 'https' is the only allowed URL scheme; desired format:"
                    + " https://host[/path];webhooks[0].clientConfig.url: Invalid value: \"b=c\":"
                    + " query parameters are not permitted in the URL",
                "url: \"https://a\" | service: {name: s, namespace: ns, path: /a//b} |"
                        + " webhooks[0].clientConfig.service.path: Invalid value: \"/a//b\":"
                        + " segment[1] may not be empty",
                "[CREATE] | [CREATE, ~*~, MAKE] | webhooks[0].rules[0].operations: Invalid value:"
                    + " [\"CREATE\",\"*\",\"MAKE\"]: if '*' is present, must not specify other"
                    + " operations;webhooks[0].rules[0].operations[2]: Unsupported value: \"MAKE\":"
                    + " supported values: \"*\", \"CONNECT\", \"CREATE\", \"DELETE\", \"UPDATE\"",
                "resources: [pods] | resources: [pods/*, pods/log] |"
                    + " webhooks[0].rules[0].resources[1]: Invalid value: \"pods/log\": if 'pods/*'"
                    + " is present, must not specify pods/log",
            })
    void reportsUpstreamsValidationMessages(String replaced, String by, String objections) {
        String webhook = replaced == null ? VALID : VALID.replace(replaced, by.replace('~', '"'));
        for (String kind : new String[] {"Validating", "Mutating"}) {
            var configuration =
                    SampleObjects.defaulted(
                            """
                            apiVersion: admissionregistration.k8s.io/v1
                            kind: %sWebhookConfiguration
                            metadata: {name: a}
                            webhooks: [{%s}]
                            """
                                    .formatted(kind, webhook.replace('\n', ' ')));
            assertThat(SampleObjects.validationErrors(configuration).replace("\n", ";"))
                    .isEqualTo(objections == null ? "" : objections);
        }
    }
}
