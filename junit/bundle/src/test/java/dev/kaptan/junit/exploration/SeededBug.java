package dev.kaptan.junit.exploration;

import dev.kaptan.junit.Exploration;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.example.Greeting;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Eight operators with a classic bug each. With {@code fixed}, each is its corrected twin. */
enum SeededBug {
    /** Cannot tell that its first attempt to create an object with a generated name succeeded. */
    GENERATED_NAME_LEAK(
            "lost-response:create:configmaps:ada-:1",
            "ConfigMap default/ada-*: expected 1, found 2") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (operator.hasStatus(greeting)) {
                return;
            }
            if (fixed) {
                operator.ensure("ada");
            } else {
                operator.client
                        .resource(
                                new ConfigMapBuilder()
                                        .withNewMetadata()
                                        .withGenerateName("ada-")
                                        .endMetadata()
                                        .build())
                        .create();
            }
            operator.setStatus(greeting, DONE);
        }
    },

    FINALIZER_REMOVED_BEFORE_CLEANUP(
            "restart-after:update:greetings:ada:2", "ConfigMap default/ada: expected 0, found 1") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (greeting.isMarkedForDeletion()) {
                if (fixed) {
                    operator.delete("ada");
                }
                greeting.removeFinalizer(SmallOperator.FINALIZER);
                operator.client.resource(greeting).update();
                operator.delete("ada");
            } else if (greeting.addFinalizer(SmallOperator.FINALIZER)) {
                operator.client.resource(greeting).update();
            } else {
                operator.ensure("ada");
                operator.setStatus(greeting, DONE);
            }
        }
    },

    STATUS_BEFORE_THE_WORK(
            "restart-after:patch:greetings/status:ada:1",
            "ConfigMap default/ada: expected 1, found 0") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (operator.hasStatus(greeting)) {
                return;
            }
            if (fixed) {
                operator.ensure("ada");
            }
            operator.setStatus(greeting, DONE);
            operator.ensure("ada");
        }
    },

    /** Concludes from its cache that someone has deleted its ConfigMap. */
    DECISION_FROM_A_STALE_CACHE(
            "stale-cache:create:configmaps:ada:1",
            "status.text: expected \"done\", found \"lost\"") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed)
                throws InterruptedException {
            if (greeting.getStatus() == null) {
                operator.ensure("ada");
                operator.setStatus(greeting, DONE);
                return;
            }
            // Waiting a little for the cache hides the bug, even on a busy machine.
            for (int i = 0; i < 45 && !operator.isCached("ada"); i++) {
                Thread.sleep(10);
            }
            if (!operator.isCached("ada") && !(fixed && operator.exists("ada"))) {
                operator.setStatus(greeting, "lost");
            }
        }
    },

    /** Relies on seeing the deletion, instead of on an owner reference. */
    CLEANUP_ON_THE_DELETE_EVENT(
            "restart-before:delete:configmaps:ada:1",
            "ConfigMap default/ada: expected 0, found 1") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (!operator.exists("ada")) {
                var map =
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("ada")
                                .withNamespace("default")
                                .endMetadata()
                                .build();
                if (fixed) {
                    map.addOwnerReference(greeting);
                }
                operator.client.resource(map).create();
            }
            operator.setStatus(greeting, DONE);
        }
    },

    IGNORED_CONFLICT(
            "conflict:update:greetings:ada:1",
            "metadata.labels.greeted: expected \"yes\", found nothing") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (operator.hasStatus(greeting)) {
                return;
            }
            try {
                greeting.getMetadata().setLabels(Map.of("greeted", "yes"));
                operator.client.resource(greeting).update();
            } catch (KubernetesClientException conflict) {
                if (fixed) {
                    throw conflict;
                }
            }
            operator.setStatus(greeting, DONE);
        }
    },

    /** Mistakes its own ConfigMap for someone else's. */
    ALREADY_EXISTS_IS_FATAL(
            "lost-response:create:configmaps:ada:1",
            "status.text: expected \"done\", found \"name in use\"") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (operator.hasStatus(greeting)) {
                return;
            }
            try {
                operator.create("ada");
                operator.setStatus(greeting, DONE);
            } catch (KubernetesClientException exists) {
                operator.setStatus(
                        greeting, fixed && exists.getCode() == 409 ? DONE : "name in use");
            }
        }
    },

    /** Takes the first of two objects as proof that both exist. */
    TWO_WRITES_BEHIND_ONE_CHECK(
            "restart-before:create:configmaps:second:1",
            "ConfigMap default/second: expected 1, found 0") {
        @Override
        void reconcile(SmallOperator operator, Greeting greeting, boolean fixed) {
            if (fixed || !operator.exists("first")) {
                operator.ensure("first");
                operator.ensure("second");
            }
            operator.setStatus(greeting, DONE);
        }
    };

    private static final String DONE = "done";

    /** One run that must fail, and a difference that it must report. */
    final String run;

    final String difference;

    SeededBug(String run, String difference) {
        this.run = "survives-faults:test:" + run;
        this.difference = difference;
    }

    abstract void reconcile(SmallOperator operator, Greeting greeting, boolean fixed)
            throws InterruptedException;

    Exploration exploration(boolean fixed) {
        var reconciler =
                new SmallOperator.Reconciler() {
                    @Override
                    public void reconcile(SmallOperator operator, Greeting greeting)
                            throws InterruptedException {
                        SeededBug.this.reconcile(operator, greeting, fixed);
                    }

                    @Override
                    public void deleted(SmallOperator operator, Greeting greeting) {
                        if (SeededBug.this == CLEANUP_ON_THE_DELETE_EVENT && !fixed) {
                            operator.delete("ada");
                        }
                    }
                };
        var exploration = Explorations.of(reconciler);
        return this == DECISION_FROM_A_STALE_CACHE
                ? exploration.quietPeriod(Duration.ofMillis(900))
                : exploration;
    }

    /** The ordinary test, which all of these operators pass. */
    void test(Kaptan cluster) {
        var ada = Explorations.greet(cluster);
        if (this == FINALIZER_REMOVED_BEFORE_CLEANUP || this == CLEANUP_ON_THE_DELETE_EVENT) {
            ada.delete();
            ada.waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES);
        }
    }
}
