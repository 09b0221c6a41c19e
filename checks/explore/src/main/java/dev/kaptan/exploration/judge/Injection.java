package dev.kaptan.exploration.judge;

import dev.kaptan.exploration.fault.Fault;

/**
 * A fault in the last step of a scenario.
 *
 * @param control the scenario that must have the same outcome without a fault. If the fault is an
 *     action of the user, it is this scenario's last one.
 */
public record Injection(Scenario scenario, Fault fault, Scenario control) {}
