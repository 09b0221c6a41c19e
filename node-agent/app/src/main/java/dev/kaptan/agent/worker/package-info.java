/**
 * The Pod workers: one thread per Pod that observes, plans, reports status and executes the plan.
 * The planner decides what a Pod needs.
 */
@NullMarked
package dev.kaptan.agent.worker;

import org.jspecify.annotations.NullMarked;
