/**
 * Defines the barrier protocol: what each record in a sync point's journal means, and which records
 * a call appends.
 *
 * <ul>
 *   <li>{@link io.agentsync.internal.syncpoint.SyncRecord} lists the kinds of records.
 *   <li>{@link io.agentsync.internal.syncpoint.SyncPoint} is the state that results from applying
 *       them, and {@link io.agentsync.internal.syncpoint.Generation} decides when a generation
 *       ends.
 *   <li>An {@link io.agentsync.internal.syncpoint.Operation} examines that state and returns its
 *       next step: append a record, wait, or finish with a result. The {@code session} package
 *       carries out the steps. {@link io.agentsync.internal.syncpoint.JoinOperation} is the
 *       operation that arrives and waits.
 * </ul>
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness. That lets tests explore
 * every interleaving of several processes. Rule numbers such as J-7 refer to {@code
 * docs/internals/rules.md} and the pages that it lists.
 *
 * <p>The features share one package because their classes refer to each other. Barriers and gathers
 * are the two kinds of the sealed {@code Generation}, their records are one sealed type, and {@code
 * SyncPoint} applies them all. A phase is part of a barrier's state, and a job's marks are part of
 * a gather's. Each class is listed under its feature below.
 *
 * <h2>Every wait</h2>
 *
 * <p>Start at {@code SyncPoint}.
 *
 * <ul>
 *   <li>Records and state: {@code SyncRecord}, {@code JournalTranscript}, {@code Generation},
 *       {@code KeptGenerations}, {@code Claims}, {@code Caller}, {@code BlockedTime}, {@code
 *       NameSets}.
 *   <li>Deadlines and ends: {@code Deadline}, {@code Deadlines}, {@code DeadlineClock}, {@code
 *       TimeoutOwner}, {@code End}, {@code CauseFacts}.
 *   <li>Observing and repairing: {@code Operation}, {@code WatchOperation}, {@code
 *       IsOpenOperation}, {@code RepairOperation}.
 *   <li>Outcomes, also for late calls: {@code SyncResults}, {@code SyncStatuses}, {@code
 *       OldOutcomes}, {@code EndedGeneration}, {@code RemovedGenerations}.
 * </ul>
 *
 * <h2>Barriers</h2>
 *
 * <p>Start at {@code Barrier}, and then read {@code JoinOperation}.
 *
 * <ul>
 *   <li>Who is required: {@code Spec}, {@code ExpectedSpec}, {@code CompletionRule}, {@code
 *       DeclareOperation}.
 *   <li>Arriving: {@code JoinRequest}, {@code ArriveOperation}, {@code RefusedArrival}, {@code
 *       MissedOperation}.
 *   <li>Leaving: {@code LeaveOperation}, {@code WithdrawOperation}, {@code WithdrawalReason},
 *       {@code FailedCall}, {@code GivenUpWaits}, {@code DeadWaiters}.
 *   <li>Which generation a call is for: {@code Lookback}, {@code AfterGeneration}, {@code
 *       NamedRound}, {@code SinceAgentBegan}, {@code UnlessRestarted}, {@code Replays}.
 * </ul>
 *
 * <h2>Long-lived teams</h2>
 *
 * <p>Start at {@code PhaseAttempt}, which connects the generations of one round.
 *
 * <ul>
 *   <li>Phases: {@code Membership}, {@code PhaseCall}, {@code PhaseState}, {@code PhaseCount},
 *       {@code SavedRound}.
 *   <li>Guests: {@code PhaseGuests}, {@code GuestList}, {@code GuestOperation}, {@code Lineups}.
 * </ul>
 *
 * <h2>Gathers</h2>
 *
 * <p>Start at {@code Gather}, which is one attempt, and then read {@code LeadOperation} and {@code
 * DeliverOperation}.
 *
 * <ul>
 *   <li>State: {@code GatherRecord}, {@code GatherQueries}, {@code GatherSnapshot}, {@code
 *       GatherPlan}, {@code EndRules}, {@code GatherTally}, {@code Leads}, {@code Workers}, {@code
 *       LastDelivery}, {@code LateWork}.
 *   <li>Results and their limits: {@code GatherResults}, {@code Success}, {@code FirstResult},
 *       {@code StoredFailure}, {@code ResultReference}, {@code ResultLimits}, {@code ResultRoom}.
 *   <li>Other operations: {@code GatherOperation}, {@code EvidenceOperation}, {@code
 *       DiscardOperation}.
 * </ul>
 *
 * <h2>Jobs</h2>
 *
 * <p>Start at {@code Attempts}, through which the attempts of a gather share their results, so that
 * reading a journal costs no more than its size.
 *
 * <ul>
 *   <li>Running again: {@code ReopenOperation}, {@code CarriedResults}, {@code RerunMarks}, {@code
 *       ReplayRule}, {@code RecordedReplays}.
 *   <li>Inputs and origins: {@code FanOutStages}, {@code KnownInputs}, {@code InputChanges}, {@code
 *       InputUpdate}, {@code Origins}, {@code OriginRecord}, {@code OriginOperations}.
 *   <li>Canceling and dismissing: {@code JobRecord}, {@code CancelOperation}, {@code
 *       CanceledCalls}, {@code DismissOperation}, {@code Dismissal}.
 *   <li>Trimming: {@code RunMark}, {@code RunSpan}, {@code OutdatedAttempts}, {@code
 *       TrimmedGather}.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.syncpoint;

import org.jspecify.annotations.NullMarked;
