/** The CronJob controller, which creates Jobs on a schedule. It never creates Pods itself. */
@NullMarked
package dev.kaptan.controller.cronjob;

import org.jspecify.annotations.NullMarked;
