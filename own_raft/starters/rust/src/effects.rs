//! The actions that a handler can ask for.

use std::panic::Location;

use crate::{Disk, Entry, Index, Message, ServerId, Timeout, Timer};

/// One action. The method of [`Effects`] with the same name describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send { to: ServerId, message: Message },
    Save(Disk),
    SetTimer(Timer, Timeout),
    StopTimer(Timer),
    Apply { index: Index, entry: Entry },
    Restore { index: Index, data: String },
    NotLeader(Option<ServerId>),
    WantSnapshots,
    WantChanges,
}

/// A queue of actions, each with the line that asked for it.
///
/// They are carried out after the handler returns, once everything that was saved is on disk. So
/// the order of `save` and `send` within a handler does not matter.
#[derive(Debug, Default)]
pub struct Effects {
    queue: Vec<(Effect, &'static Location<'static>)>,
}

impl Effects {
    /// Sends a message, which may be lost, delayed, reordered or duplicated.
    #[track_caller]
    pub fn send(&mut self, to: ServerId, message: impl Into<Message>) {
        let message = message.into();
        self.push(Effect::Send { to, message });
    }

    /// Replaces the contents of the disk, atomically.
    #[track_caller]
    pub fn save(&mut self, disk: Disk) {
        self.push(Effect::Save(disk));
    }

    /// Starts or restarts a timer, which then expires once.
    #[track_caller]
    pub fn set_timer(&mut self, timer: Timer, timeout: impl Into<Timeout>) {
        self.push(Effect::SetTimer(timer, timeout.into()));
    }

    /// Stops a timer, if it is running.
    #[track_caller]
    pub fn stop_timer(&mut self, timer: Timer) {
        self.push(Effect::StopTimer(timer));
    }

    /// Applies a committed entry to the state machine. On the leader, this also answers the client.
    ///
    /// Apply every index once and in order, including no-ops and configurations.
    #[track_caller]
    pub fn apply(&mut self, index: Index, entry: Entry) {
        self.push(Effect::Apply { index, entry });
    }

    /// Loads a snapshot into the state machine: the leader's, or your own after a restart.
    #[track_caller]
    pub fn restore(&mut self, index: Index, data: String) {
        self.push(Effect::Restore { index, data });
    }

    /// Redirects the client whose request is being handled. Pass `None` if no leader is known.
    #[track_caller]
    pub fn not_leader(&mut self, leader: Option<ServerId>) {
        self.push(Effect::NotLeader(leader));
    }

    /// Asks for calls of `on_snapshot`. Call it in `Raft::new`.
    #[track_caller]
    pub fn want_snapshots(&mut self) {
        self.push(Effect::WantSnapshots);
    }

    /// Asks for calls of `on_change`. Call it in `Raft::new`.
    #[track_caller]
    pub fn want_changes(&mut self) {
        self.push(Effect::WantChanges);
    }

    /// Removes and returns the queued actions, in the order of the calls.
    pub fn take(&mut self) -> Vec<Effect> {
        self.drain().map(|(effect, _)| effect).collect()
    }

    pub(crate) fn drain(
        &mut self,
    ) -> impl Iterator<Item = (Effect, &'static Location<'static>)> + '_ {
        self.queue.drain(..)
    }

    #[track_caller]
    fn push(&mut self, effect: Effect) {
        self.queue.push((effect, Location::caller()));
    }
}
