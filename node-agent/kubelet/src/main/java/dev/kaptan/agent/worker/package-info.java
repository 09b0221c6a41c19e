/**
 * The Pod workers. Each Pod has a thread that reads its runtime state, asks the planner for the
 * next actions, updates the Pod's status and executes those actions.
 */
@NullMarked
package dev.kaptan.agent.worker;

import org.jspecify.annotations.NullMarked;
