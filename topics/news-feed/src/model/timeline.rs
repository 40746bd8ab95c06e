//! A list of limited length that is sorted by id, like a sorted set in Redis that is trimmed after
//! each insert.

use super::Post;

#[derive(Clone, Debug, Default, Hash)]
pub struct Timeline {
    posts: Vec<Post>,
    floor: u64,
}

impl Timeline {
    /// The posts, newest first.
    pub fn posts(&self) -> &[Post] {
        &self.posts
    }

    /// The largest id that was trimmed off, or 0. The timeline knows nothing about posts up to this
    /// id.
    pub fn floor(&self) -> u64 {
        self.floor
    }

    /// Adds a post in its place, and keeps the newest `length`. Returns `false` if the post is too
    /// old for that.
    pub fn add(&mut self, post: Post, length: usize) -> bool {
        let place = self.posts.partition_point(|other| other.id > post.id);
        if post.id > self.floor && self.posts.get(place) != Some(&post) {
            self.posts.insert(place, post);
            if self.posts.len() > length {
                self.floor = self.posts.pop().map_or(self.floor, |oldest| oldest.id);
            }
        }
        post.id > self.floor
    }

    /// Adds the posts of a list that has the newest first. It reads no further than it must.
    pub fn merge<'a>(&mut self, posts: impl Iterator<Item = &'a Post>, length: usize) {
        for post in posts {
            if !self.add(*post, length) {
                break;
            }
        }
    }

    pub fn remove_if(&mut self, is_unwanted: impl Fn(&Post) -> bool) {
        self.posts.retain(|post| !is_unwanted(post));
    }
}
