// A page holds an article, or the front page. If the address asks for another screen, this hides that content before it
// is painted. `requested_prerendered_page` in src/web/app/mod.rs makes the same choice later.
(function () {
  "use strict";
  var root = document.documentElement;
  var isOtherKind = /[?&](embed|present|speaker|handout)\b/.test(location.search);
  var place = location.hash === "#/" ? "#/index/" : location.hash;
  // The page of a deeper chapter is called TOPIC--LESSON.
  var names = (root.dataset.page || "").split("--");
  var isHere = place.length <= 1 || place.indexOf("#/" + names[0] + "/" + (names[1] || "")) === 0;
  if (isOtherKind || !isHere) root.removeAttribute("data-screen");
})();
