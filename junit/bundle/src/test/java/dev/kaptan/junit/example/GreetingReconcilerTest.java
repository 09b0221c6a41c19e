package dev.kaptan.junit.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.javaoperatorsdk.operator.Operator;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

@KaptanTest
@Manifests("greetings.yaml")
class GreetingReconcilerTest {

    private Operator operator;
    private Resource<Greeting> ada;
    private Resource<ConfigMap> map;

    @BeforeEach
    void start(KubernetesClient client) {
        operator =
                new Operator(settings ->
                        settings.withKubernetesClient(client).withCloseClientOnStop(false));
        operator.register(
                new GreetingReconciler(),
                controller -> controller.settingNamespace(client.getNamespace()));
        operator.start();
        var greeting = new Greeting();
        greeting.setMetadata(new ObjectMetaBuilder().withName("ada").build());
        greeting.setSpec(new Greeting.Spec("ada"));
        ada = client.resource(greeting);
        ada.create();
        map = client.configMaps().withName("ada");
    }

    @AfterEach
    void stop() {
        operator.stop();
    }

    private void awaitText(String text) {
        map.waitUntilCondition(
                found -> found != null && text.equals(found.getData().get("text")),
                1,
                TimeUnit.MINUTES);
    }

    @Test
    void greets() {
        awaitText("Hello, ada!");
        var greeted = ada.waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);
        assertThat(greeted.getStatus().text()).isEqualTo("Hello, ada!");
    }

    @Test
    void revertsExternalChangesToTheConfigMap() {
        awaitText("Hello, ada!");
        map.edit(found -> new ConfigMapBuilder(found).addToData("text", "Go away!").build());
        awaitText("Hello, ada!");
    }

    @Test
    void theConfigMapIsDeletedWithItsGreeting() {
        awaitText("Hello, ada!");
        ada.delete();
        assertThat(map.waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES)).isNull();
    }
}
