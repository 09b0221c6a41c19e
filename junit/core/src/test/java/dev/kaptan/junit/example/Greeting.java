package dev.kaptan.junit.example;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** A wish to have somebody greeted. */
@Group("example.com")
@Version("v1")
public class Greeting extends CustomResource<Greeting.Spec, Greeting.Status> implements Namespaced {

    /** Whom to greet. */
    public record Spec(String name) {}

    /** What was said. */
    public record Status(String text) {}
}
