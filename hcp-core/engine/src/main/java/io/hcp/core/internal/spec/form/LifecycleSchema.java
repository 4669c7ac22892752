package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.LifecycleProfile;
import io.hcp.api.model.MaintenanceWindow;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import java.time.DayOfWeek;
import java.util.List;

/** The fields of {@code spec.lifecycle}. */
final class LifecycleSchema {
    static final ObjectCodec<MaintenanceWindow, MaintenanceWindow.Builder> WINDOW = new ObjectCodec<>(
            MaintenanceWindow::builder,
            MaintenanceWindow.Builder::build,
            List.of(
                    Field.collection(
                            "days",
                            "Days of the week on which the window opens. Defaults to every day.",
                            CollectionCodecs.set(Codecs.oneOf(DayOfWeek.values())),
                            MaintenanceWindow::days,
                            (b, days) -> b.days(days)),
                    Field.required(
                            "start",
                            "Time of day at which the window opens, for example 02:00.",
                            Codecs.text(Schema.text(MaintenanceTimes.START, 5)),
                            MaintenanceWindow::start,
                            (b, start) -> b.start(start)),
                    Field.required(
                            "duration",
                            "Length of the window, from 30m to 24h.",
                            Codecs.DURATION.limited(time -> time.between("30m", "24h")),
                            MaintenanceWindow::duration,
                            (b, time) -> b.duration(time)),
                    Field.optional(
                            "timeZone",
                            "IANA time zone of the window, for example Europe/Berlin. Defaults to UTC.",
                            Codecs.TEXT,
                            MaintenanceWindow::timeZone,
                            (b, zone) -> b.timeZone(zone))));

    static final ObjectCodec<AwakeHours, AwakeHours.Builder> AWAKE_HOURS = new ObjectCodec<>(
            AwakeHours::builder,
            AwakeHours.Builder::build,
            List.of(
                    Field.collection(
                            "days",
                            "Days of the week on which the tenant wakes. Defaults to every day.",
                            CollectionCodecs.set(Codecs.oneOf(DayOfWeek.values())),
                            AwakeHours::days,
                            (b, days) -> b.days(days)),
                    Field.required(
                            "start",
                            "Time of day at which the tenant wakes, for example 07:00.",
                            Codecs.text(Schema.text(MaintenanceTimes.START, 5)),
                            AwakeHours::start,
                            (b, start) -> b.start(start)),
                    Field.required(
                            "end",
                            "Time of day at which the tenant falls asleep. If it is not after start, it is on the next day.",
                            Codecs.text(Schema.text(MaintenanceTimes.START, 5)),
                            AwakeHours::end,
                            (b, end) -> b.end(end)),
                    Field.optional(
                            "timeZone",
                            "IANA time zone of the days and times, for example Europe/Berlin. Defaults to UTC.",
                            Codecs.TEXT,
                            AwakeHours::timeZone,
                            (b, zone) -> b.timeZone(zone))));

    static final ObjectCodec<LifecycleProfile, LifecycleProfile.Builder> LIFECYCLE = new ObjectCodec<>(
            LifecycleProfile::builder,
            LifecycleProfile.Builder::build,
            List.of(
                    Field.optional(
                            "deletionPolicy",
                            "Policy for the tenant's data when the tenant is deleted. Defaults to Delete.",
                            Codecs.oneOf(DeletionPolicy.values()),
                            LifecycleProfile::deletionPolicy,
                            (b, policy) -> b.deletionPolicy(policy)),
                    Field.optional(
                            "snapshotRecipient",
                            "Public key (age recipient) for the final snapshot, and for the snapshot before an upgrade by several minor versions. Required if deletionPolicy is Snapshot, or with allowMultiMinorUpgrade.",
                            Codecs.TEXT,
                            LifecycleProfile::snapshotRecipient,
                            (b, recipient) -> b.snapshotRecipient(recipient)),
                    Field.optional(
                            "maintenanceWindow",
                            "Time window in which requested upgrades and automatic key rotations may start. If unset, they may start at any time.",
                            WINDOW,
                            LifecycleProfile::maintenanceWindow,
                            (b, window) -> b.maintenanceWindow(window)),
                    Field.flag(
                            "allowMultiMinorUpgrade",
                            "Allows kubernetes.version to rise by several minor versions at once. The tenant passes through each of them, after a snapshot for snapshotRecipient.",
                            LifecycleProfile::allowMultiMinorUpgrade,
                            (b, allow) -> b.allowMultiMinorUpgrade(allow)),
                    Field.flag(
                            "ignoreKubeletSkew",
                            "Allows kubernetes.version to rise although kubelets would then be more than three minor versions behind.",
                            LifecycleProfile::ignoreKubeletSkew,
                            (b, ignore) -> b.ignoreKubeletSkew(ignore)),
                    Field.optional(
                            "hibernated",
                            "If true, none of the tenant's components run, and its address, data and keys stay. Both values override awakeHours.",
                            Codecs.BOOLEAN,
                            LifecycleProfile::hibernated,
                            (b, hibernated) -> b.hibernated(hibernated)),
                    Field.optional(
                            "awakeHours",
                            "Hours in which the tenant runs. It hibernates at all other times.",
                            AWAKE_HOURS,
                            LifecycleProfile::awakeHours,
                            (b, hours) -> b.awakeHours(hours))));

    private LifecycleSchema() {}
}
