package com.example;

import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.PolicyRule;
import dev.kaptan.plugin.controller.ReconcileResult;

import org.springframework.stereotype.Component;

import java.util.List;

@Component
public class GreetingController implements ControllerPlugin {
    @Override
    public List<PolicyRule> rules() {
        return List.of(PolicyRule.allVerbs("example.com", "greetings", "greetings/status"));
    }

    @Override
    public ControlLoop create(ControllerContext context) {
        var greetings = context.lister(Greeting.class);
        return context.controllerFor(
                Greeting.class,
                key -> {
                    var greeting = greetings.get(key);
                    if (greeting != null) {
                        greeting.setStatus(
                                new Greeting.Status("Hello, " + greeting.getSpec().who() + "!"));
                        context.client().resource(greeting).updateStatus();
                    }
                    return ReconcileResult.done();
                });
    }
}
