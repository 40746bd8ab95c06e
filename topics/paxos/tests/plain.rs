//! Checks that the plain votes on a ticket fail where Paxos does not.
//!
//! In the links, `1s:only(2,13)` means that after one second the latest request of buyer or
//! ballot 2 reaches servers 1 and 3, and that its other copies are lost.

use super::runs;

#[test]
fn final_votes_that_are_split_stay_split_after_retries() {
    // Each of three buyers gets the vote of one server. Then all ask again.
    let split = "0:propose(1);0:propose(2);0:propose(3);1s:only(1,1);1s:only(2,2);1s:only(3,3)";
    let retries = "4s:propose(1);4s:propose(2);4s:propose(3);5s:deliver-all";
    let link = format!("paxos?method=final-votes&proposers=3&network=hand&do={split};{retries}");

    assert_eq!(runs::value_of(&link, "tickets"), 0.0);
    assert_eq!(runs::value_of(&link, "waiting"), 0.0);
}

#[test]
fn buyers_who_ask_one_after_the_other_both_win_only_with_changing_votes() {
    let tickets_by_method =
        [("one-server", 1.0), ("final-votes", 1.0), ("changing-votes", 2.0), ("check-first", 1.0)];
    for (method, tickets) in tickets_by_method {
        let link = format!("paxos?method={method}&do=0:propose(1);6s:propose(2)");
        assert_eq!(runs::value_of(&link, "tickets"), tickets, "{link}");
    }
}

#[test]
fn a_late_request_sells_the_ticket_twice_after_a_check_but_not_in_paxos() {
    // Both finish phase 1, or their check, before either request for votes arrives.
    let first_phases = "0:propose(1);1s:only(1,12);3s:propose(2);4s:only(2,23)";
    let votes = "6s:only(1,12);8s:only(2,23)";
    let run = format!("network=hand&do={first_phases};{votes}");

    assert_eq!(runs::value_of(&format!("paxos?method=check-first&{run}"), "tickets"), 2.0);
    assert_eq!(runs::value_of(&format!("paxos?{run}"), "values"), 1.0);
}
