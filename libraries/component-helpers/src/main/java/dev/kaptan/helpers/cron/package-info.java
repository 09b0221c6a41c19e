/** Parses and evaluates CronJob schedules. */
@NullMarked
package dev.kaptan.helpers.cron;

import org.jspecify.annotations.NullMarked;
